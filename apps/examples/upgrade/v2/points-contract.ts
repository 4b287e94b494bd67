import { bool, defineContract, id, Role, since, u53 } from "lockstep/contract";

/** Points for purchases: more for presents and large ones, and they can be redeemed. */
export const pointsContract = defineContract({
  name: "points",
  schemaId: 50,
  version: 2,
  doc: "Points for purchases.",
  commands: {
    Buy: {
      id: 1,
      doc: "Records a purchase.",
      roles: Role.Trader,
      reply: "Bought",
      fields: {
        customerId: id("the customer"),
        amountCents: u53("amount of the purchase", "cents"),
        isPresent: since(2, bool("earns ten bonus points"), false),
      },
    },
    Redeem: {
      id: 2,
      doc: "Redeems points.",
      since: 2,
      roles: Role.Trader,
      reply: "Redeemed",
      fields: { customerId: id("the customer"), points: u53("number of points") },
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
    Bought: {
      id: 20,
      doc: "The points are awarded.",
      fields: {
        points: u53("the customer's new balance"),
        extraPoints: since(2, u53("bonus points included in the award"), 0),
      },
    },
    Redeemed: {
      id: 22,
      doc: "The points are redeemed.",
      since: 2,
      fields: { points: u53("remaining points") },
    },
    CustomerState: {
      id: 21,
      doc: "A customer.",
      fields: { points: u53("that are not redeemed"), redeemed: since(2, u53("points so far"), 0) },
    },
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
  rejections: { TooFewPoints: { code: 10, doc: "The customer has only {value} points." } },
});
