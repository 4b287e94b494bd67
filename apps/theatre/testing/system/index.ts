import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { theatreScenario } from "./theatre.ts";
import { giftCardsScenario } from "./gift-cards.ts";
import { invoicesScenario } from "./invoices.ts";
import { demoGuests } from "./demo.ts";
import { members } from "./members.ts";

export const system: SystemSimulation = {
  scenarios: [theatreScenario, invoicesScenario, giftCardsScenario, members, demoGuests],
  mutants: [
    {
      name: "a sale that forgets what was paid too much",
      scenario: "invoices",
      foundBy: 2,
      invariant: "our books equal the provider's",
      edits: [
        {
          module: "/ledger/order-ledger.js",
          from: "funding.settle(paid.orderId, context);",
          to: 'if (holds) for (const each of unused) this.office.ledgerBook.increase(each, "closedAmount", each.amount); funding.settle(paid.orderId, context);',
        },
      ],
    },
    {
      name: "a reservation that expires without an email",
      scenario: "invoices",
      foundBy: 2,
      invariant: "every guest is told",
      edits: [
        {
          module: "/orders/reservation-notices.js",
          from: "const kind = isExpired",
          to: "if (isExpired) return; const kind = isExpired",
        },
      ],
    },
    {
      name: "a refund that trusts webhooks to tell of refunds in the dashboard",
      scenario: "theatre",
      foundBy: 5,
      invariant: "our books equal the provider's",
      edits: [
        {
          module: "/stripe/stripe-refunds.js",
          from: "await recordReversal(this.#options, paymentId, other);",
          to: "continue;",
        },
      ],
    },
    {
      name: "an inquiry that holds back refunds as a chargeback does",
      scenario: "theatre",
      foundBy: 3,
      invariant: "our books equal the provider's",
      edits: [{ module: "/stripe/dispute-outcome.js", from: '? "inquiry" :', to: '? "disputed" :' }],
    },
    {
      name: "a leader that does not fetch undelivered events",
      scenario: "theatre",
      foundBy: 2,
      invariant: "our books equal the provider's",
      edits: [{ module: "/payments/payments-plugin.js", from: "await provider.catchUp(catching);", to: "" }],
    },
    {
      name: "a mailer that finds a sending limit in the letters of an address",
      scenario: "theatre",
      foundBy: 5,
      invariant: "one bad item delays nothing else",
      edits: [
        {
          module: "/email/smtp-refusal.js",
          from: "const text = ",
          to: 'if (LIMIT_WORDS.test(reply)) return "limit"; const text = ',
        },
      ],
    },
    {
      name: "emails to one slow address that take all connections",
      scenario: "theatre",
      invariant: "one bad item delays nothing else",
      edits: [{ module: "/emails/email-effects.js", from: "sending.set(address, sent);", to: "" }],
    },
  ],
};
