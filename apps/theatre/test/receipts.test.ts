import { Role } from "@lockstep/domain/contract/context";
import { accountsContract } from "@lockstep/domain/accounts/accounts-contract";
import { accountsCodecs } from "@lockstep/domain/accounts/accounts-messages";
import { protocol } from "@lockstep/domain/contract/protocol";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { ticketingHistoryContract } from "@lockstep/domain/ticketing/ticketing-history-contract";
import { ticketingHistoryCodecs } from "@lockstep/domain/ticketing/ticketing-history-messages";
import { PaymentWay, ticketingCodecs } from "@lockstep/domain/ticketing/ticketing-messages";
import { type ScenarioOf, testKit } from "@lockstep/test-kit/test-kit";
import { expect, test } from "vitest";
import { application } from "../application.ts";

const scenario = testKit(
  {
    ...application,
    version: 3,
    protocols: [
      protocol(accountsContract, accountsCodecs),
      protocol(ticketingContract, ticketingCodecs),
      protocol(ticketingHistoryContract, ticketingHistoryCodecs),
    ],
  },
  { variants: ["twice", "duplicates"] },
);

const operator = { name: "the operator", principalId: 1, roles: Role.Operator };
const clerk = { name: "the clerk", principalId: 5, roles: Role.Clerk };
const alice = { name: "alice", principalId: 11, roles: Role.Trader };
const [showId, venue, customer] = [7, 1, 2];

/** A show with standing room at 10.70, of which 0.70 are tax. */
function show({ given }: ScenarioOf<typeof scenario>): void {
  given(operator, "CreateAsset", { code: "EUR", decimals: 2 });
  given(operator, "OpenAccount", { ownerPrincipalId: operator.principalId });
  given(operator, "OpenAccount", { ownerPrincipalId: alice.principalId });
  given(operator, "Deposit", { accountId: customer, assetId: 1, amount: 10_000 });
  given(operator, "BuildChart", { chartId: 1, name: "Hall", plan: "Floor, 50 places" });
  given(operator, "CreateShow", {
    showId,
    chartId: 1,
    assetId: 1,
    payeeAccountId: venue,
    name: "Othello",
    taxPpm: 70_000,
    onSaleAt: 0,
    holdDurationUs: 600_000_000,
    extensionUs: 0,
    accountSeatsMax: 10,
    prices: [{ category: 1, price: 1_070 }],
  });
}

test("the accountant has receipts, their sums by tax and way, and the cash of each clerk", () =>
  scenario((play) => {
    const { given, after, answer } = play;
    show(play);
    const wish = { showId, accountId: customer, sectionNumber: 1, seatCount: 2 };
    const { firstTicketId } = given(alice, "BuyHold", { holdId: given(alice, "HoldPlaces", wish).holdId });
    after("1h");
    const fromUs = play.now;
    const { holdId } = given(clerk, "HoldPlaces", wish);
    const { firstTicketId: sold } = given(clerk, "SellHold", { holdId, others: [], guestName: "" });
    given(clerk, "ReturnTickets", { tickets: [{ ticketId: sold }], keptAmount: 570 });
    given(clerk, "ReturnTickets", { tickets: [{ ticketId: firstTicketId }] });

    const { receipts: all } = answer(operator, "Receipts", { accountId: venue });
    expect(all.map(({ receiptNumber, amount, taxAmount }) => [receiptNumber, amount, taxAmount])).toEqual([
      [1, 2_140, 140],
      [2, 2_140, 140],
      [3, -500, -33],
      [4, -1_070, -70],
    ]);
    const page = answer(operator, "Receipts", { accountId: venue, fromUs, pageSize: 1 });
    expect(page.receipts).toMatchObject([{ receiptNumber: 2, way: PaymentWay.Cash, clerkPrincipalId: 5 }]);
    const next = { accountId: venue, fromUs, pageSize: 1, cursor: page.cursor! };
    expect(answer(operator, "Receipts", next).receipts).toMatchObject([
      { receiptNumber: 3, keptAmount: 570 },
    ]);

    const both = { assetId: 1, taxPpm: 70_000, receiptCount: 2 };
    expect(answer(operator, "ReceiptSums", { accountId: venue }).sums).toEqual([
      {
        ...both,
        way: PaymentWay.Account,
        takenAmount: 2_140,
        returnedAmount: 1_070,
        taxAmount: 70,
        keptAmount: 0,
      },
      {
        ...both,
        way: PaymentWay.Cash,
        takenAmount: 2_140,
        returnedAmount: 500,
        taxAmount: 107,
        keptAmount: 570,
      },
    ]);
    const drawer = {
      clerkPrincipalId: 5,
      assetId: 1,
      cashAmount: 1_640,
      terminalAmount: 0,
      paidOutAmount: 0,
    };
    expect(answer(clerk, "ClerkCash", { fromUs }).clerks).toEqual([drawer]);
    given(clerk, "Withdraw", { accountId: customer, assetId: 1, amount: 1_070 });
    expect(answer(clerk, "ClerkCash", { fromUs }).clerks).toEqual([
      { ...drawer, cashAmount: 570, paidOutAmount: 1_070 },
    ]);
  }));
