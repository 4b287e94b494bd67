import { CustomFieldsDraft } from "@lockstep/web/page/controls/custom-fields.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import { LockstepError } from "../../../client/index.ts";

/** Custom fields of the order forms. They stay for the next order, as a strategy's id should. */
export const orderFields: CustomFieldsDraft = new CustomFieldsDraft();

/** Loads the fields of the active extensions. A refusal means that the exchange's active version has none. */
export async function loadOrderFields(): Promise<void> {
  try {
    orderFields.fields.value = (await client.peek()?.query("exchange.order-fields", {}))?.fields ?? [];
  } catch (error) {
    if (!(error instanceof LockstepError)) throw error;
  }
}
