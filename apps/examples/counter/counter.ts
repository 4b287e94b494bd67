import { defineService, u53 } from "lockstep";

const total = u53("sum of all amounts");

export const application = defineService({
  name: "counter",
  module: import.meta.url,
  doc: "Adds amounts to a total.",
  state: { total },
  commands: {
    Add: {
      fields: { amount: u53("amount to add") },
      reply: { total },
      handle({ amount }, { state, publish, reject }) {
        if (amount === 0) return reject("NothingToAdd");
        state.total += amount;
        publish("TotalChanged", { amount, total: state.total });
        return { total: state.total };
      },
    },
  },
  queries: {
    Total: { reply: { total }, handle: (_, { state }) => ({ total: state.total }) },
  },
  events: { TotalChanged: { fields: { amount: u53("added amount"), total } } },
  rejections: { NothingToAdd: "The amount must not be zero." },
});
