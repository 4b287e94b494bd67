import { defineContract, id, Role, u53 } from "lockstep/contract";

/** Points for purchases. */
export const pointsContract = defineContract({
  name: "points",
  schemaId: 50,
  version: 1,
  doc: "Points for purchases.",
  commands: {
    Buy: {
      id: 1,
      doc: "Records a purchase.",
      roles: Role.Trader,
      reply: "Bought",
      fields: { customerId: id("the customer"), amountCents: u53("amount of the purchase", "cents") },
    },
  },
  queries: {
    Customer: {
      id: 10,
      doc: "The points of a customer.",
      reply: "CustomerState",
      fields: { customerId: id("the customer") },
    },
  },
  replies: {
    Bought: { id: 20, doc: "The points are awarded.", fields: { points: u53("the customer's new balance") } },
    CustomerState: { id: 21, doc: "A customer.", fields: { points: u53("that are not redeemed") } },
  },
  events: {
    PointsChanged: {
      id: 30,
      doc: "A customer's points have changed.",
      channel: "customer",
      fields: { customerId: id("the customer"), points: u53("the customer's new balance") },
    },
  },
  channels: { customer: { doc: "Changes of a customer's points.", key: "customerId" } },
});
