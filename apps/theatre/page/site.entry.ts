import { keepCartDraft } from "./site/cart-draft.ts";
import { keepTickets } from "./site/kept-tickets.ts";
import { pollForChanges } from "./site/page-news.ts";
import { makePlanInteractive } from "./site/plan.ts";
import { solveProof } from "./site/proof.ts";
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
// Without a network, the device has the page already.
if (location.pathname === "/tickets") keepTickets().catch(() => undefined);

const updates = document.querySelector<HTMLButtonElement>("[data-updates]");
if (updates !== null) updates.hidden = true; // The choice of a price sends the form.
for (const select of document.querySelectorAll<HTMLSelectElement>("[data-submits]")) {
  select.addEventListener("change", () => select.form!.requestSubmit(updates));
}
for (const button of document.querySelectorAll<HTMLButtonElement>("[data-prints]")) {
  button.hidden = false;
  button.addEventListener("click", () => print());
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
