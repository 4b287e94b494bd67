import { readdirSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

/** Commands of the web UI that cannot be undone, with the question that each asks first. */
const QUESTIONS: Readonly<Record<string, string>> = {
  "access.limit-api-key": "Limit it as above?",
  "access.revoke-api-key": "Revoke it for ever?",
  "access.unlink-identity": "Remove it for good?",
  "exchange.bust-trade": "Bust trade ",
  "exchange.cancel-market-orders": "Cancel those of all accounts?",
  "exchange.clear-trading-hours": "Delete all its trading hours?",
  "exchange.delist-market": "Cancel all orders and delist ",
  "ticketing.cancel-show": "Refund all tickets?",
  "ticketing.change-show": "Move the show, and email all its guests?",
  "ticketing.refund-tickets": "Refund it?",
  "ticketing.settle-show": "Pay account ",
  "ticketing.withdraw-voucher": "End it?",
  "ticketing.write-to-guests": "Send it now?",
};

/** Commands that another one undoes or replaces, and the orders and sales for which a form was filled in. */
const WITHOUT_QUESTION = `
  access: change-principal create-principal link-identity
  accounts: create-asset deposit open-account withdraw
  exchange: amend-order cancel-all-after cancel-all-orders cancel-order cancel-trading-hours cancel-worked-order
    change-market create-market halt-market place-bracket place-ladder place-order place-twap resume-market
    schedule-trading-hours set-market-phase
  ticketing: assign-seats build-chart buy-hold change-capacity change-prices change-sale choose-price-types create-show
    create-voucher extend-hold hold-best-available hold-places hold-seats join-queue join-waiting-list leave-waiting-list
    open-queue prove release-hold repeat-show request-payment reserve-hold scan sell-hold set-time-zone store-series
    use-voucher`;

/** Forms of the pages without scripts that cannot be undone, by the end of their address. */
const CONFIRMED_FORMS = ["/return", "/refunds/:id", "/accounts/:id", "/invoices/:id", "/forget"];
/** The other forms. Purchases and exchanges have a page of their own that names the price. */
const OTHER_FORMS = `/bank /invoices /hold /code /queue /release/:id /extend/:id /guests /pay /give-up /send /sign-out /offer
  /withdraw /exchange /gift /gifts/:key /buy-offer /series/:seriesId /join-list /leave-list`;

function sourceOf(folder: string): string {
  const root = new URL(folder, import.meta.url);
  const names = readdirSync(root, { recursive: true, encoding: "utf8" }).filter((name) =>
    /\.tsx?$/.test(name),
  );
  return names.map((name) => readFileSync(new URL(name, root), "utf8")).join("\n");
}
const found = (source: string, pattern: RegExp): string[] =>
  Array.from(source.matchAll(pattern), ([, text]) => text!);

test("every command of the web UI asks a question first, or is known to need none", () => {
  const source = sourceOf("../page/");
  let service = "";
  const harmless = WITHOUT_QUESTION.trim()
    .split(/\s+/)
    .flatMap((word) => {
      if (!word.endsWith(":")) return `${service}.${word}`;
      service = word.slice(0, -1);
      return [];
    });
  const sent = found(source, /command\(\s*"(\w+\.[\w-]+)"/g);
  expect(sent.filter((name) => !(name in QUESTIONS) && !harmless.includes(name))).toEqual([]);
  const asked = found(source, /\squestion=\{?["`]([^"`$]+)/g);
  expect(asked).toEqual(expect.arrayContaining(Object.values(QUESTIONS)));
});

test("every form of the public site and the staff pages is behind a question, or is known to need none", () => {
  const source = sourceOf("../../exchange/site/") + sourceOf("../../exchange/staff/");
  const paths = found(source, /(?:\.post(?:<\w+>)?|\bchange)\(\s*"([^"]+)"/g).map((path) => `/${path}`);
  const known = [...CONFIRMED_FORMS, ...OTHER_FORMS.split(/\s+/)];
  expect(paths.filter((path) => !known.some((end) => path.endsWith(end)))).toEqual([]);
  expect(source.match(/(?<!function )\bconfirmed\(/g)).toHaveLength(CONFIRMED_FORMS.length);
});
