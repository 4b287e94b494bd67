import { defineExtension, optional, Role, table, u32, u53 } from "lockstep";
import { theatre } from "lockstep/theatre";

const DISCOUNT_PERCENT = 20;

export const membersDiscount = defineExtension(theatre, {
  name: "members-discount",
  doc: "Asks for a membership number at checkout, and gives members a discount.",
  module: import.meta.url,
  partitions: { StoreMember: "all" },
  customFields: { memberNumber: optional(u32("Membership number")) },
  state: {
    members: table(u32("membership number"), { validUntilUs: u53("end of the membership") }),
  },
  commands: {
    StoreMember: {
      roles: Role.Operator | Role.Clerk,
      fields: { memberNumber: u32("membership number"), validUntilUs: u53("end of the membership") },
      handle: ({ memberNumber, validUntilUs }, { state }) =>
        void state.members.set(memberNumber, { validUntilUs }),
    },
  },
  rejections: { NotAMember: "This membership number is unknown or has expired." },

  ticketPrice({ price, customFields: { memberNumber } }, { state, now }) {
    const member = memberNumber === undefined ? undefined : state.members.get(memberNumber);
    if (member === undefined || member.validUntilUs <= now) return price;
    return price - Math.floor((price * DISCOUNT_PERCENT) / 100);
  },

  beforeHold({ reason, customFields: { memberNumber } }, { state, now, reject }) {
    // Tickets that were paid for may still be delivered or exchanged after the membership has ended.
    if (memberNumber === undefined || reason === "exchange" || reason === "latePayment") return;
    if ((state.members.get(memberNumber)?.validUntilUs ?? 0) <= now) return reject("NotAMember");
  },
});
