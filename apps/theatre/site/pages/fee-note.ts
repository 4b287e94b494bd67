import { type Content, html } from "@lockstep/host/features/pages/html";
import type { Visit } from "../layout.ts";
import type { Performance } from "../programme.ts";

/** Names the booking fee in the prices of a show, if they have one. */
export function feeNote({ language }: Visit, { show, asset }: Performance): Content {
  const { feeAmount = 0, feePpm = 0 } = show;
  const parts = [feeAmount > 0 && language.money(feeAmount, asset), feePpm > 0 && language.percent(feePpm)];
  const fee = parts.filter((part) => part !== false).join(" + ");
  return fee !== "" && html`<p class="hint">${language.say("feeNote", { fee })}</p>`;
}
