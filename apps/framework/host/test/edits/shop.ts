import { offeredWithAccounts } from "@lockstep/domain/accounts/accounts-hooks";
import type { Context } from "@lockstep/domain/contract/context";
import type { Contract } from "@lockstep/domain/contract/contract";
import { defineContract } from "@lockstep/domain/contract/define-contract";
import { protocol } from "@lockstep/domain/contract/protocol";
import type { Lifecycle } from "@lockstep/domain/contract/service";
import { ContractMessages } from "@lockstep/domain/contract/services/binding/contract-messages";
import { serviceMaker } from "@lockstep/domain/contract/services/binding/contract-service";
import {
  customFields,
  undeclaredCustomField,
} from "@lockstep/domain/contract/services/extensions/custom-field-messages";
import { customValuesOf } from "@lockstep/domain/contract/values/custom-values";
import type { ReplyEncoder } from "@lockstep/domain/contract/wire/codec/flyweights";
import type { Feature } from "../../feature.ts";

const contract: Contract = defineContract({
  name: "shop",
  doc: "Keeps one order, and delivers it when the next one comes.",
  schemaId: 90,
  version: 1,
  commands: {
    Order: {
      id: 1,
      doc: "Orders.",
      roles: 0,
      reply: "Ordered",
      fields: { customFields: customFields(1, "its fields") },
    },
  },
  replies: { Ordered: { id: 2, doc: "Confirms.", fields: {} } },
  rejections: { UndeclaredCustomField: { code: 10, ...undeclaredCustomField } },
});
const messages = new ContractMessages(contract);
const HOOKS = ["afterPacking", "afterDelivery", "afterBilling"];

/** The smallest product with hooks, requests, and custom fields that outlive their command. */
export const shop: Feature = {
  name: "shop",
  protocols: [protocol(contract, messages.codecs())],
  extensible: {
    services: ["shop"],
    hooks: HOOKS,
    requests: offeredWithAccounts(contract, messages.codecs(), []),
  },
  services({ extensions }) {
    const [fields, hooks] = [extensions.customFieldsOf("shop"), HOOKS.map((name) => extensions.hook(name))];
    const reply = new (messages.encoder<ReplyEncoder<object>>("Ordered"))();
    let resting = "";
    const onOrder = (order: { readonly customFields: string }, context: Context): void => {
      const admitted = fields.admit(order.customFields, 10, context);
      if (admitted === undefined) return;
      reply.reply(context);
      for (const hook of hooks) hook.tell({ customFields: customValuesOf(resting) }, context);
      resting = admitted;
    };
    const lifecycle: Lifecycle = {
      takeSnapshot(writer) {
        writer.entity("order", 0);
        writer.text("fields", resting);
      },
      loadSnapshot(reader) {
        reader.entity("order");
        resting = reader.text("fields");
      },
    };
    return [serviceMaker<Lifecycle>(messages)(Object.assign(lifecycle, { onOrder }))];
  },
};
