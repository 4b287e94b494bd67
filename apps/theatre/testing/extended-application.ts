import type { Application } from "@lockstep/host/application";
import {
  bool,
  defineExtension,
  enumeration,
  enumOf,
  optional,
  personal,
  utf8,
} from "@lockstep/host/extension";
import { access, accounts, defineApplication, email } from "@lockstep/host/features";
import { giftCards } from "../extensions/gift-cards.ts";
import { membersDiscount } from "../extensions/members-discount.ts";
import { theatre } from "../feature.ts";

const dinner = defineExtension(theatre, {
  name: "dinner",
  doc: "Asks a question of each kind, and rejects some holds and refunds.",
  module: import.meta.url,
  enums: { Arrival: enumeration("u8", { ByCar: [1, "by car"], ByTrain: [2, "by train"] }) },
  customFields: {
    diet: personal(utf8(40, "Diet <b>")),
    wine: optional(bool("Wine")),
    arrival: optional(enumOf("Arrival", "Arrival")),
  },
  rejections: { TableTooSmall: "a table seats at most six", WineIsFinal: "tickets with wine are final" },
  beforeHold: ({ tickets }, { reject }) => (tickets.length > 6 ? reject("TableTooSmall") : undefined),
  beforeRefund: ({ tickets }, { reject }) =>
    tickets.some(({ customFields }) => customFields.wine) ? reject("WineIsFinal") : undefined,
});

export const application: Application = defineApplication({
  name: "theatre",
  description: "A ticket office with extensions.",
  module: import.meta.url,
  features: [accounts, email, theatre, access, membersDiscount, dinner, giftCards],
});
