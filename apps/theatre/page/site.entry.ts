import { cartDraftText } from "../client/cart-draft-text.ts";
import { makePlanInteractive } from "./site/plan.ts";
import { solveProof } from "./site/proof.ts";
import workerUrl from "./site/offline-worker.ts?worker&url";
import "./site/site.css";

// All pages except the proof work without this script.

showCountdowns();
const plan = document.querySelector<HTMLFormElement>("form.pick");
if (plan !== null) makePlanInteractive(plan);
const cart = document.querySelector<HTMLFormElement>("form.checkout");
if (cart !== null) keepCartDraft(cart);
const task = document.querySelector<HTMLFormElement>("[data-challenge]");
if (task !== null) void solveProof(task);
const waiting = document.querySelector<HTMLElement>("main[data-refresh]");
if (waiting !== null) void pollForChanges(waiting);
// The offline copy stands in for `/`, which in the demo is the web UI.
const isAtRoot = document.querySelector("a.house[href='/']") !== null;
// Without a network, the device has the page already.
if (location.pathname === "/tickets" && isAtRoot) keepTickets().catch(() => undefined);

const updates = document.querySelector<HTMLButtonElement>("[data-updates]");
if (updates !== null) updates.hidden = true; // The choice of a price sends the form.
for (const select of document.querySelectorAll<HTMLSelectElement>("[data-submits]")) {
  select.addEventListener("change", () => select.form!.requestSubmit(updates));
}
for (const button of document.querySelectorAll<HTMLButtonElement>("[data-prints]")) {
  button.hidden = false;
  button.addEventListener("click", () => print());
}
for (const link of document.querySelectorAll<HTMLInputElement>("[data-selects]")) {
  link.addEventListener("focus", () => link.select());
}
// A second click would send the same form again.
addEventListener("submit", ({ target, submitter }) => {
  if (submitter?.getAttribute("formmethod") === "dialog") return; // Nothing is sent.
  const buttons = (target as HTMLFormElement).querySelectorAll("button");
  setTimeout(() => buttons.forEach((button) => (button.disabled = true)));
});
// The browser keeps a page as it was left, with its buttons.
addEventListener("pageshow", ({ persisted }) => persisted && location.reload());

/** Shows the time that is left of each hold. When a hold is over, the browser loads the page again. */
function showCountdowns(): void {
  const holds = [...document.querySelectorAll<HTMLElement>("[data-left]")];
  if (holds.length === 0) return;
  const show = (): void => {
    // The time since the loading of the page counts, because the clock of a phone may be wrong.
    const passedS = Math.floor(performance.now() / 1_000);
    for (const { dataset } of holds) {
      if (Number(dataset["left"]) < passedS) return location.reload();
    }
    for (const hold of holds) hold.textContent = textOf(hold, passedS);
    setTimeout(show, 1_000);
  };
  show();
}

function textOf({ dataset }: HTMLElement, passedS: number): string {
  const leftS = Number(dataset["left"]) - passedS;
  const [hours, minutes] = [Math.floor(leftS / 3_600), Math.floor(leftS / 60) % 60];
  const rest = `${String(minutes).padStart(hours > 0 ? 2 : 1, "0")}:${String(leftS % 60).padStart(2, "0")}`;
  return dataset["text"]!.replace("#", hours > 0 ? `${hours}:${rest}` : rest);
}

/** Writes the typed fields into the cookie that `site/cart-draft.ts` reads, so they outlast a link and the way back. */
function keepCartDraft(form: HTMLFormElement): void {
  // After a refused form, Back and a reload then load the cart and do not send the form again.
  history.replaceState(null, "", "/cart");
  form.addEventListener("input", () => {
    const text = cartDraftText([...new FormData(form)] as [string, string][]);
    const secure = location.protocol === "https:" ? "; Secure" : "";
    document.cookie = `cart=${text}; Max-Age=3600; Path=/cart; SameSite=Lax${secure}`;
  });
}

/** Keeps the page with the tickets on the device, because a guest may have no network at the door. */
async function keepTickets(): Promise<void> {
  if (!("serviceWorker" in navigator)) return; // Browsers offer it only over https.
  if (document.querySelector(".tickets li") === null) return void (await caches.delete("tickets"));
  await navigator.serviceWorker.register(workerUrl, { scope: "/" });
  const files = document.querySelectorAll<HTMLLinkElement | HTMLImageElement>("link[href^='/'], [src^='/']");
  const paths = Array.from(files, (file) => file.getAttribute("href") ?? file.getAttribute("src")!);
  const cache = await caches.open("tickets");
  const page = await fetch("/tickets?said=keptCopy");
  if (!page.ok) return;
  await cache.addAll([...new Set(paths)]);
  await cache.put("/tickets", page);
  for (const kept of await cache.keys()) {
    const { pathname } = new URL(kept.url);
    if (pathname !== "/tickets" && !paths.includes(pathname)) await cache.delete(kept); // Files of an earlier build.
  }
}

/**
 * Follows a page that waits, such as for a payment. It changes the status in place, because a reload would make a
 * screen reader begin again. The browser leaves the page when the wait is over.
 */
async function pollForChanges(main: HTMLElement): Promise<void> {
  for (;;) {
    await new Promise((resolve) => setTimeout(resolve, 1_000 * Number(main.dataset["refresh"])));
    const news = await load().catch(() => undefined); // The network or the node is away.
    if (news === undefined) continue;
    if (news.movedTo !== undefined) return location.replace(news.movedTo);
    const [status, later] = [main, news.main].map((each) => each?.querySelector("[role=status]"));
    if (news.main?.dataset["refresh"] === undefined || !status || !later) return location.reload();
    if (status.textContent !== later.textContent) status.textContent = later.textContent;
  }
}

/** @returns undefined while the cluster cannot answer */
async function load(): Promise<{ movedTo: string | undefined; main: HTMLElement | null } | undefined> {
  const response = await fetch(location.href);
  if (response.status >= 500 || response.status === 429) return undefined;
  const main = new DOMParser().parseFromString(await response.text(), "text/html").querySelector("main");
  return { movedTo: response.redirected ? response.url : undefined, main };
}
