import { type Context, Role } from "@lockstep/domain/contract/context";
import { defineContract } from "@lockstep/domain/contract/define-contract";
import { bool, since, u32 } from "@lockstep/domain/contract/fields";
import { protocol } from "@lockstep/domain/contract/protocol";
import { reject, Rejection } from "@lockstep/domain/contract/rejection";
import { ContractMessages, type DecoderOf, serviceMaker } from "@lockstep/domain/contract/runtime";
import type { Lifecycle } from "@lockstep/domain/contract/service";
import {
  customFields,
  undeclaredCustomField,
} from "@lockstep/domain/contract/services/extensions/custom-field-messages";
import type { CustomFields } from "@lockstep/domain/contract/services/extensions/custom-fields";
import { defineFork } from "@lockstep/domain/contract/services/forks/fork";
import { defineApplication, defineFeature } from "../feature.ts";

// A tiny product and its fork. The product's version 3 raises the price, and the fork's version 2 gives a discount.

const itemCount = u32("items");
const sold = { itemCount, price: u32("of them all") };
const shopContract = defineContract({
  name: "shop",
  schemaId: 5,
  version: 3,
  doc: "Sells from a stock.",
  commands: {
    Buy: {
      id: 1,
      doc: "Buys.",
      roles: 0,
      fields: { itemCount, customFields: customFields(2, "") },
      reply: "Bought",
    },
  },
  replies: { Bought: { id: 2, doc: "The purchase.", fields: sold } },
  events: { Sold: { id: 3, doc: "A purchase.", channel: "sales", fields: sold } },
  channels: { sales: { doc: "Purchases." } },
  rejections: { SoldOut: { code: 10, doc: "Sold out." }, Undeclared: { code: 11, ...undeclaredCustomField } },
});
const shopMessages = new ContractMessages(shopContract);
const { Bought, Sold } = shopMessages.encoders();

export const shopFork = defineFork(shopContract, {
  name: "shop-fork",
  doc: "A fork.",
  version: 2,
  rules: { discount: 2 },
  customFields: { isGift: since(1, bool("Wrap it")) },
  commands: {
    Limit: { id: 1, doc: "Sets a limit.", roles: Role.Operator, fields: { itemCount }, reply: "Done" },
    Donate: { id: 2, since: 2, doc: "Sells one item.", roles: 0, fields: {}, reply: "Done" },
  },
  queries: { Price: { id: 3, doc: "Of one item.", fields: {}, reply: "Done" } },
  replies: { Done: { id: 4, doc: "Done.", fields: { value: u32("result") } } },
  events: { Wrapped: { id: 5, doc: "A gift.", channel: "gifts", fields: { itemCount } } },
  channels: { gifts: { doc: "Gifts." } },
  rejections: { TooMany: { code: 10, doc: "At most {value}." } },
});
const { Done, Wrapped } = shopFork.encoders;

class Shop {
  stock = 40;
  limit = 0;

  constructor(private readonly fields: CustomFields) {}

  priceOf(items: number, context: Context): number {
    return items * ((context.version >= 3 ? 12 : 10) - (shopFork.has("discount", context) ? 1 : 0));
  }

  sell(items: number, context: Context): number | Rejection {
    if (this.limit > 0 && items > this.limit) return shopFork.rejection("TooMany", this.limit);
    if (items > this.stock) return new Rejection(10);
    this.stock -= items;
    const price = this.priceOf(items, context);
    new Sold().publish(context).set({ itemCount: items, price });
    return price;
  }

  onBuy(command: DecoderOf<typeof shopContract, "Buy">, context: Context): void {
    const text = this.fields.admit(command.customFields, 11, context);
    if (text === undefined) return;
    const price = this.sell(command.itemCount, context);
    if (price instanceof Rejection) return reject(price, context);
    if (shopFork.fieldsOf({ customFields: text }).isGift === true) {
      shopFork.run(context, (own) => void new Wrapped().publish(own).set({ itemCount: command.itemCount }));
    }
    new Bought().reply(context).set({ itemCount: command.itemCount, price });
  }
}

function stored(shop: Shop, name: "stock" | "limit"): Pick<Lifecycle, "takeSnapshot" | "loadSnapshot"> {
  return {
    takeSnapshot(writer) {
      writer.entity(name, 0);
      writer.number(name, shop[name]);
    },
    loadSnapshot(reader) {
      reader.entity(name);
      shop[name] = reader.number(name);
    },
  };
}

function forkHandlersOf(shop: Shop): Lifecycle & object {
  const inShop = shopFork.entrance(shop);
  const answer = (value: number | Rejection, context: Context): void =>
    value instanceof Rejection ? reject(value, context) : void new Done().reply(context).set({ value });
  return Object.assign(stored(shop, "limit"), {
    onLimit: (command: { itemCount: number }, context: Context) =>
      answer((shop.limit = command.itemCount), context),
    onDonate: (_: object, context: Context) =>
      answer(
        inShop(context, (state, inner) => state.sell(1, inner)),
        context,
      ),
    onPrice: (_: object, context: Context) =>
      answer(
        inShop(context, (state, inner) => state.priceOf(1, inner)),
        context,
      ),
  });
}

export const shop = defineFeature({
  name: "shop",
  services({ extensions }) {
    const state = new Shop(extensions.customFieldsOf("shop"));
    extensions.forkHandlers.set("shop", forkHandlersOf(state));
    const handlers = { ...stored(state, "stock"), onBuy: state.onBuy.bind(state) };
    return [serviceMaker<Lifecycle>(shopMessages)(handlers)];
  },
  protocols: [protocol(shopContract, shopMessages.codecs())],
  extensible: { services: ["shop"], hooks: [], needs: { shop: 2 } },
  fork: shopFork,
});

export const application = defineApplication({
  name: "shop",
  description: "A forked shop.",
  module: import.meta.url,
  features: [shop],
});
