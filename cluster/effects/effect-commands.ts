import type { EncodedOutcome } from "@lockstep/domain/contract/services/effects/effect-types";
import type { ServedService, ServiceTable } from "../state-machine/services/service-table.ts";
import { type EffectReport, Verdict } from "../state-machine/system-messages.ts";
import type { Effect } from "./effect-queue.ts";
import type { EffectTable } from "./effect-table.ts";

/** Outcome that a service is to get. */
export interface Delivery {
  readonly served: ServedService;
  readonly outcome: EncodedOutcome;
}

/**
 * Applies the report of an attempt, or an operator's decision.
 *
 * @returns "stale" if the effect has ended, or the log has this report already; undefined if there is no outcome yet
 */
export function applyReport(
  table: EffectTable,
  services: ServiceTable,
  report: EffectReport,
  now: number,
): Delivery | "stale" | undefined {
  const { effectId, verdict, data } = report;
  const effect = table.get(effectId);
  const served = effect && services.bySchemaId[effect.schemaId];
  if (effect === undefined || served === undefined) return "stale";
  const { name, message: fields } = effect;
  const isOfOperator = verdict === Verdict.Retried || verdict === Verdict.Abandoned;
  if (report.number !== effect.reports) return "stale";
  const isCounted = !isOfOperator && verdict !== Verdict.Postponed && verdict !== Verdict.AllPostponed;
  const attempts = effect.attempts + Number(isCounted);
  const common = { effectId, name, fields, attempts };
  if (verdict === Verdict.Succeeded) {
    // Under `dev`, a changed handler may have started another kind with this id.
    if (served.service.effectKinds?.get(name)?.isResult(data) === false) return "stale";
    table.remove(effect);
    return { served, outcome: { ...common, status: "succeeded", result: data } };
  }
  const reason = new TextDecoder().decode(data);
  const queue = table.queueOf(effect);
  const reported: Effect = { ...effect, attempts, reason, reports: effect.reports + 1 };
  switch (verdict) {
    case Verdict.Failed:
    case Verdict.Abandoned:
      table.remove(effect);
      return { served, outcome: { ...common, status: isOfOperator ? "abandoned" : "failed", reason } };
    case Verdict.Unknown:
      queue.replace({ ...reported, isUnknown: true });
      return { served, outcome: { ...common, status: "unknown", reason } };
    case Verdict.Retried:
      queue.replace({ ...reported, reason: effect.reason });
      table.retry(effect, effectId, { now });
      return undefined;
    default: {
      const dueUs = now + report.delayMs * 1_000;
      if (verdict === Verdict.AllPostponed) queue.heldUntilUs = Math.max(queue.heldUntilUs, dueUs);
      queue.replace({ ...reported, dueUs });
      return undefined;
    }
  }
}
