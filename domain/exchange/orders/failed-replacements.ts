import { flag, number, type StateOf, text } from "../../contract/services/state/stored-entity.ts";

/** Fields of a failed replacement, in the order of snapshots. */
export const failedReplacementFields = {
  /** Text that only a retry of the command has as well. */
  request: text,
  atUs: number,
  cancelledLots: number,
  rejection: number,
  hasValue: flag,
  value: number,
};

/** A replacement with a client order id that has cancelled the old order, and whose new order was rejected. */
export type FailedReplacement = Readonly<StateOf<typeof failedReplacementFields>>;

/** Of all accounts together. A snapshot copies them at once. */
export const FAILED_REPLACEMENTS_MAX = 8_192;

/** Remembers the last failed replacements for their retries, because no order exists that could. Cold. */
export class FailedReplacements {
  /** The oldest comes first. */
  private readonly byRequest = new Map<string, FailedReplacement>();

  /** @param rememberedUs see `ExchangeLimits` */
  constructor(private readonly rememberedUs: number) {}

  find(request: string, nowUs: number): FailedReplacement | undefined {
    const failed = this.byRequest.get(request);
    return failed !== undefined && nowUs - failed.atUs < this.rememberedUs ? failed : undefined;
  }

  add(failed: FailedReplacement): void {
    const { byRequest } = this;
    for (const { atUs, request } of byRequest.values()) {
      if (byRequest.size < FAILED_REPLACEMENTS_MAX && failed.atUs - atUs < this.rememberedUs) break;
      byRequest.delete(request);
    }
    byRequest.set(failed.request, failed);
  }

  /** Lists them, the oldest first. */
  all(): FailedReplacement[] {
    return [...this.byRequest.values()];
  }
}
