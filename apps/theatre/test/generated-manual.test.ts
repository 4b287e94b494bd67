import { readFileSync } from "node:fs";
import * as ticketing from "@lockstep/domain/ticketing/ticketing-limits";
import { test } from "vitest";
import { commandTable, metricTable } from "../../../docs/test/application-tables.ts";
import { expectGenerated, codeBlock, grouped, table } from "../../../docs/test/generated-blocks.ts";
import { constantIn, Interfaces } from "../../../docs/test/source-facts.ts";
import { application } from "../application.ts";

const { ticketingLimits } = ticketing;
const hooks = new Interfaces("domain/ticketing/extensions/theatre-hooks.ts");

test("the reference lists the ticket office's commands", async () => {
  expectGenerated("reference/theatre-reference", "theatre-commands", await commandTable(application));
});

test("it lists the metrics", async () => {
  expectGenerated("reference/theatre-reference", "theatre-metrics", await metricTable(application));
});

test("it lists the hooks", () => {
  expectGenerated(
    "reference/theatre-reference",
    "theatre-hooks",
    hooks.table("TheatreHooks", "Hook", "signature"),
  );
});

test("it lists their arguments", () => {
  expectGenerated(
    "reference/theatre-reference",
    "theatre-hook-arguments",
    hooks.summary(["WantedHold", "PricedTicket", "Checkout", "Sale", "Refund", "Place", "SoldTicket"]),
  );
});

test("the manual shows the members' discount as it is", () => {
  expectGenerated(
    "theatre/customise-theatre",
    "members-discount",
    codeBlock("ts", readFileSync("apps/theatre/extensions/members-discount.ts", "utf8")),
  );
});

test("it has the ticket office's tables", () => {
  expectGenerated(
    "reference/limits",
    "theatre-tables",
    table(
      ["Table", "Maximum", "When full", "An entry is freed"],
      [
        [
          "Shows",
          grouped(ticketingLimits.showsMax),
          "`LIMIT_REACHED`",
          "45 days after it starts or its last quota closes, or after a day if room is scarce. Its series, vouchers, queue, payments and orders go with it",
        ],
        ["Tickets", grouped(ticketingLimits.ticketsMax), "`LIMIT_REACHED`", "With its show"],
        [
          "Holds",
          `${grouped((ticketingLimits.holdsMax * 3) / 4)} pending (\`pendingMax\`)`,
          "`LIMIT_REACHED`",
          "When it is bought, released or times out",
        ],
        [
          "Price lists",
          `${grouped(constantIn("domain/ticketing/prices/tariff.ts", "priceListsMax"))} per show (\`priceListsMax\`)`,
          "`LIMIT_REACHED`",
          "With its show",
        ],
        [
          "Quotas",
          `${grouped(ticketing.quotasMax)} per show, beside the hall's areas (\`quotasMax\`)`,
          "`LIMIT_REACHED`",
          "With its show",
        ],
        [
          "Products",
          `${grouped(ticketing.productsMax)} per show, beside its price types (\`productsMax\`)`,
          "`LIMIT_REACHED`",
          "With its show",
        ],
        [
          "Tickets of one product in an order",
          "Its `countMax`",
          "`TOO_MANY_OF_PRODUCT`",
          "By the next order",
        ],
        [
          "Lines of an invoice",
          `${grouped(constantIn("domain/ticketing/books/books-part.ts", "invoiceLinesMax"))} (\`invoiceLinesMax\`)`,
          "`LIMIT_REACHED`",
          "By the next invoice",
        ],
        [
          "Disputes and dashboard refunds",
          `${grouped(constantIn("domain/ticketing/payments/refund-handlers.ts", "reversalsMax"))} per payment (\`reversalsMax\`)`,
          "`LIMIT_REACHED`",
          "With its charge",
        ],
        [
          "Card charges of past shows",
          grouped(constantIn("domain/ticketing/payments/past-charges.ts", "pastChargesMax")),
          "Never",
          "After two years; otherwise the oldest make room",
        ],
        [
          "Invoices that erasures keep",
          grouped(constantIn("domain/ticketing/customers/retained-invoices.ts", "retainedInvoicesMax")),
          "Never",
          "After eleven years; otherwise the oldest makes room",
        ],
        [
          "Orders",
          grouped(constantIn("domain/ticketing/orders/order-book.ts", "ordersMax")),
          "Never",
          "With its shows; otherwise the oldest makes room",
        ],
        [
          "Contacts",
          grouped(ticketingLimits.contactsMax),
          "Never",
          "After two years or an erasure; otherwise the oldest makes room",
        ],
        [
          "Orders and contacts with personal keys",
          `${grouped(constantIn("domain/ticketing/customers/order-keys.ts", "ownersMax"))}, with ${grouped(constantIn("domain/ticketing/customers/order-keys.ts", "pairsMax"))} keys each`,
          "Never",
          "By an erasure; otherwise the oldest makes room",
        ],
        [
          "Links to a guest's further personal keys",
          `${grouped(constantIn("domain/ticketing/customers/key-links.ts", "ownersMax"))} guests, with ${grouped(constantIn("domain/ticketing/customers/key-links.ts", "linksMax"))} each`,
          "Never",
          "By an erasure; otherwise the oldest makes room",
        ],
        [
          "Email languages",
          `${grouped(ticketingLimits.languagesMax)} (\`languagesMax\`)`,
          "Never",
          "By an erasure; otherwise those of the oldest accounts make room",
        ],
        [
          "Queued emails",
          grouped(ticketingLimits.waitingEmailsMax),
          "The oldest is given up; announcements wait",
          "When it is sent or given up",
        ],
        [
          "Undelivered emails",
          grouped(ticketingLimits.undeliveredEmailsMax),
          "Never",
          "The oldest makes room",
        ],
        ["Announcements", grouped(ticketingLimits.announcementsMax), "Never", "The oldest makes room"],
        [
          "Part payments and overpayments of one order",
          `${grouped(constantIn("domain/ticketing/ledger/order-ledger.ts", "depositsMax"))} (\`depositsMax\`)`,
          "`LIMIT_REACHED`; the exact rest is always taken",
          "When the order is paid, or they are paid back",
        ],
        [
          "Unassigned bank transfers",
          `${grouped(ticketingLimits.openTransfersMax)} (\`openTransfersMax\`)`,
          "`LIMIT_REACHED`",
          "When a clerk assigns or dismisses it",
        ],
        [
          "Partly paid invoices",
          `${grouped(constantIn("domain/ticketing/bank/bank-part.ts", "listedMax"))} (\`listedMax\`)`,
          "`LIMIT_REACHED`",
          "When it is paid in full or cancelled",
        ],
        [
          "Bank entries",
          grouped(ticketingLimits.knownTransfersMax),
          "`LIMIT_REACHED` if all wait for a clerk",
          "The oldest explained one makes room; a statement with its day is then refused",
        ],
        [
          "CSV layouts",
          grouped(constantIn("domain/ticketing/bank/bank-part.ts", "layoutsMax")),
          "Never",
          "The oldest makes room",
        ],
        [
          "Unfinished uploads",
          grouped(constantIn("domain/ticketing/site/site-handlers.ts", "uploadsMax")),
          "Never",
          "The oldest makes room",
        ],
        [
          "Texts and pictures of the site",
          `${grouped(ticketing.siteBytesMax)} bytes (\`bytesMax\`)`,
          "`LIMIT_REACHED`",
          "Those of productions without a show in memory make room",
        ],
      ],
    ),
  );
});

test("it has its ids", () => {
  expectGenerated(
    "reference/limits",
    "theatre-ids",
    table(
      ["Table", "Maximum", "When full", "Rate that lasts ten years"],
      [
        ["Halls", grouped(ticketingLimits.chartsMax), "`LIMIT_REACHED`", "100 seating plans a year"],
        [
          "Show ids",
          `${grouped(ticketing.idMax)}; 100,000 per partition`,
          "`ID_OUT_OF_RANGE`",
          "270 shows a day, or 27 per partition",
        ],
        ["Ticket ids of a partition", "1,000,000,000", "Not checked", "270,000 tickets a day"],
      ],
    ),
  );
});

test("it has its limits", () => {
  expectGenerated(
    "reference/limits",
    "theatre-limits",
    table(
      ["Limit", "Maximum", "Name in code"],
      [
        ["Halls (seating charts)", grouped(ticketingLimits.chartsMax), "`chartsMax`"],
        ["Seats per hall", grouped(ticketingLimits.seatsPerChartMax), "`seatsPerChartMax`"],
        ["Sections per hall", grouped(ticketingLimits.sectionsPerChartMax), "`sectionsPerChartMax`"],
        ["Rows per hall", grouped(ticketingLimits.rowsPerChartMax), "`rowsPerChartMax`"],
        ["Seats per section", grouped(ticketing.seatsPerSectionMax), "`seatsPerSectionMax`"],
        [
          "Seats over all dates of a `repeat-show`, which sets `datesMax`",
          grouped(ticketing.repeatedSeatsMax),
          "`repeatedSeatsMax`",
        ],
        [
          "Capacity of a general admission area",
          grouped(ticketing.generalAdmissionPlacesMax),
          "`generalAdmissionPlacesMax`",
        ],
        ["Shows in memory", grouped(ticketingLimits.showsMax), "`showsMax`"],
        ["Tickets in memory", grouped(ticketingLimits.ticketsMax), "`ticketsMax`"],
        ["Seats per hold", grouped(ticketing.seatsPerHoldMax), "`seatsPerHoldMax`"],
        [
          "Quotas from each of which a product takes",
          grouped(ticketing.quotasPerProductMax),
          "`quotasPerProductMax`",
        ],
        ["Questions per product", grouped(ticketing.questionsMax), "`questionsMax`"],
        ["Shows per series", grouped(ticketing.showsPerSeriesMax), "`showsPerSeriesMax`"],
        [
          "Tickets of a show whose tax can be corrected",
          grouped(ticketing.correctedTicketsMax),
          "`correctedTicketsMax`",
        ],
        ["Text on the site, bytes", grouped(ticketing.siteTextBytesMax), "`siteTextBytesMax`"],
        ["Uploaded logo or poster, bytes", grouped(ticketing.pictureBytesMax), "`pictureBytesMax`"],
        [
          "All edited texts and pictures, bytes (plus 4,096 for each)",
          grouped(ticketing.siteBytesMax),
          "`siteBytesMax`",
        ],
        [
          "Queued [emails](../theatre/emails.md)",
          grouped(ticketingLimits.waitingEmailsMax),
          "`waitingEmailsMax`",
        ],
      ],
    ),
  );
});
