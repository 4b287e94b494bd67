import { zoomPlan } from "./plan-zoom.ts";

const INTERVAL_MS = 5_000;
/** Most seats that the sum of the choice names. */
const NAMES_MAX = 8;
const STEPS: Readonly<Record<string, readonly [x: number, y: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** Keeps the plan of a hall current, sums up the choice, and lets arrow keys move from seat to seat. */
export function makePlanInteractive(form: HTMLFormElement): void {
  const plan = form.querySelector<HTMLElement>(".plan");
  if (plan === null) return;
  const seats = [...plan.querySelectorAll<HTMLInputElement>("input")];
  zoomPlan(plan, form.querySelector(".zoom")!);
  for (const seat of seats) seat.title = seat.ariaLabel ?? "";

  const sum = (): void =>
    showChoice(
      form,
      seats.filter(({ checked }) => checked),
    );
  form.addEventListener("change", sum);
  sum();
  moveByArrows(plan, seats);

  const refresh = async (): Promise<void> => {
    const part = new FormData(form).get("part");
    const address = form.action.replace(/\/\w+$/, `/taken${part === null ? "" : `?part=${part as string}`}`);
    if (!document.hidden) {
      // The next round asks again, and holding a seat that is taken is rejected.
      const answer = await fetch(address).catch(() => undefined);
      if (answer?.ok === true) markTaken(seats, new Set((await answer.json()) as number[]));
      sum();
    }
    setTimeout(() => void refresh(), INTERVAL_MS);
  };
  setTimeout(() => void refresh(), INTERVAL_MS);
}

function markTaken(seats: readonly HTMLInputElement[], taken: ReadonlySet<number>): void {
  for (const seat of seats) {
    seat.disabled = taken.has(Number(seat.value));
    if (seat.disabled) seat.checked = false;
  }
}

function showChoice(form: HTMLFormElement, chosen: readonly HTMLInputElement[]): void {
  const output = form.querySelector("output")!;
  const { none, forms, currency, decimals } = output.dataset as Record<string, string>;
  form.querySelector<HTMLButtonElement>(".choice button")!.disabled = chosen.length === 0;
  if (chosen.length === 0) {
    output.textContent = none!;
    return;
  }
  const language = document.documentElement.lang;
  const [one, several] = forms!.split(" | ");
  const isOne = new Intl.PluralRules(language).select(chosen.length) === "one";
  const total =
    chosen.reduce((sum, { dataset }) => sum + Number(dataset["price"]), 0) / 10 ** Number(decimals);
  const digits = { minimumFractionDigits: Number(decimals), maximumFractionDigits: Number(decimals) };
  const isCurrency = /^[A-Z]{3}$/.test(currency!);
  const style = isCurrency ? ({ style: "currency", currency: currency! } as const) : {};
  const amount = new Intl.NumberFormat(language, { ...digits, ...style }).format(total);
  const count = (isOne ? one! : several!).replace("#", String(chosen.length));
  const names = chosen.length > NAMES_MAX ? "" : `: ${chosen.map(nameOf).join(", ")}`;
  output.textContent = `${count}${names} · ${amount}${isCurrency ? "" : ` ${currency!}`}`;
}

/** Names a seat as its ticket does, such as `B 12`. */
const nameOf = (seat: HTMLInputElement): string =>
  `${seat.closest<HTMLElement>("[data-row]")!.dataset["row"]!} ${seat.dataset["seat"]!}`;

/** Puts one seat of the plan into the order of the Tab key; arrow keys move to the nearest free seat on a side. */
function moveByArrows(plan: HTMLElement, seats: readonly HTMLInputElement[]): void {
  let current = seats.find(({ disabled }) => !disabled);
  for (const seat of seats) seat.tabIndex = seat === current ? 0 : -1;
  plan.addEventListener("focusin", ({ target }) => {
    if (!(target instanceof HTMLInputElement)) return;
    if (current !== undefined) current.tabIndex = -1;
    current = target;
    current.tabIndex = 0;
  });
  plan.addEventListener("keydown", (event) => {
    const step = STEPS[event.key];
    if (step === undefined || current === undefined) return;
    event.preventDefault();
    nearest(current, step, seats)?.focus();
  });
}

function nearest(
  from: HTMLInputElement,
  [stepX, stepY]: readonly [number, number],
  seats: readonly HTMLInputElement[],
): HTMLInputElement | undefined {
  let [found, least]: [HTMLInputElement | undefined, number] = [undefined, Infinity];
  for (const seat of seats) {
    const [x, y] = [seat.offsetLeft - from.offsetLeft, seat.offsetTop - from.offsetTop];
    const [ahead, aside] = stepX === 0 ? [y * stepY, Math.abs(x)] : [x * stepX, Math.abs(y)];
    const distance = ahead + 3 * aside; // A seat straight ahead is nearer than one of another row.
    if (seat.disabled || ahead <= 0 || distance >= least) continue;
    [found, least] = [seat, distance];
  }
  return found;
}
