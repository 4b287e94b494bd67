import { defineContract, defineRoles, u53 } from "lockstep/contract";

/** The application's roles, besides Operator and Viewer. Add new ones at the end. */
export const Role = defineRoles(["User"]);

const total = u53("sum of all amounts");

/** The service's messages. After a change, run npm run generate. */
export const templateContract = defineContract({
  name: "template",
  schemaId: 90,
  version: 1,
  doc: "Adds amounts to a total.",
  commands: {
    Add: {
      id: 1,
      doc: "Adds an amount to the total.",
      roles: Role.User,
      reply: "Added",
      fields: { amount: u53("amount to add, more than zero") },
    },
  },
  queries: {
    Total: { id: 20, doc: "Returns the total.", reply: "TotalState", fields: {} },
  },
  replies: {
    Added: { id: 40, doc: "The new total.", fields: { total } },
    TotalState: { id: 41, doc: "The current total.", fields: { total } },
  },
  events: {
    TotalChanged: {
      id: 60,
      doc: "The total has changed.",
      channel: "total",
      fields: { total, amount: u53("added amount") },
    },
  },
  channels: {
    total: { doc: "The total, whenever it changes.", image: "Total", replaces: [] },
  },
  rejections: {
    NothingToAdd: { code: 10, doc: "The amount must not be zero." },
    TooMuch: { code: 11, doc: "The total would be too large; it is {value} now." },
  },
});
