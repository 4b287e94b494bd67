import type { FieldForm, FieldForms, Translation } from "@lockstep/gateway/http/field-forms";
import type { GatewayCluster } from "@lockstep/gateway/requests/gateway-cluster";
import { notationOf } from "@lockstep/host/node/notation/notation";
import { marketUnit } from "@lockstep/trading/markets/market-unit";

/** Symbols and decimals beside ids, ticks and lots, for the gateway of an exchange. */
export class DecimalForms implements FieldForms {
  readonly #forms: FieldForms;

  constructor(cluster: GatewayCluster) {
    this.#forms = notationOf([marketUnit])(cluster)!;
  }

  areIn(...args: Parameters<FieldForms["areIn"]>): boolean {
    return this.#forms.areIn(...args);
  }

  translate(...args: Parameters<FieldForms["translate"]>): Promise<Translation> {
    return this.#forms.translate(...args);
  }

  describe(...args: Parameters<FieldForms["describe"]>): FieldForm[] {
    return [...this.#forms.describe(...args)];
  }
}
