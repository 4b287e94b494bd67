import { Role } from "@lockstep/domain/contract/context";
import type { CommandDefinition } from "@lockstep/domain/contract/contract";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { allProtocolsOf } from "@lockstep/host/application";
import { afterAll, beforeAll, expect, test } from "vitest";
import { application } from "../application.ts";
import { everyHolder, has, type Holder, needs, type Right, type Rule } from "./credential-holders.ts";
import { EveryRoute, isOfBinance, type Route, type Sent } from "./every-route.ts";

let node: EveryRoute;
let holders: Holder[];
beforeAll(async () => {
  node = await EveryRoute.start();
  holders = await everyHolder(node);
});
afterAll(() => node.stop());

const everyone: Rule = () => true;
const noOne: Rule = () => false;
const anyCredential: Rule = ({ role }) => role !== undefined;
const only =
  (right: Right): Rule =>
  (holder) =>
    has(holder, right) ? undefined : false;
const TRADERS = ["trader", "marketMaker", "operator"];
const OFFICE = ["operator", "clerk"];

/** Rules of the routes that are written by hand, independent of their declarations. */
const TABLE: readonly (readonly [Rule, routes: string])[] = [
  [
    everyone,
    "GET /livez /readyz /v1/cluster /docs /docs/* /staff /licenses /assets/:name /v1/ticketing/ticket-key",
  ],
  [everyone, "GET /manual /manual/ /manual/:name /manual/files/:name"],
  [(holder) => has(holder, "read"), "GET /metrics"],
  // The site: a visitor acts as the guest of its cookie.
  [
    everyone,
    `GET / /logo /shows/:showId /shows/:showId/picture /shows/:showId/taken /shows/:showId/exchange /series/:seriesId
      /brand.json /invoices/:orderId /tickets/:showId/return
      /cart /payments/:id /receipts /tickets /tickets.pdf /tickets.pkpasses /tickets.ics /tickets/:showId
      /tickets/:showId/exchange /tickets/:showId/gift /guests/:key/:page /gifts/* /cart/answers /cart/pay
      /cart/guests /calendar /calendar/:date /shows/:showId/dates /tickets/:showId/answers /attendees/:key`,
  ],
  [
    everyone,
    `POST /shows/:showId/hold /shows/:showId/code /shows/:showId/queue /shows/:showId/exchange /shows/:showId/buy-offer
      /shows/:showId/join-list /shows/:showId/leave-list /series/:seriesId /cart/release/:id /cart/extend/:id
      /cart/drop/:id /refunds/:orderId /orders/:id/pay /tickets/:showId/withdraw-links
      /cart/guests /cart/pay /payments/:id/give-up /tickets/send /tickets/:showId/return /tickets/:showId/offer
      /tickets/:showId/withdraw /tickets/:showId/exchange /tickets/:showId/gift /gifts/* /sign-out /cart/answers
      /shows/:showId/products /tickets/:showId/answers /attendees/:key`,
  ],
  [everyone, "GET /v1/session /v1/session/provider /v1/session/provider/callback"],
  [everyone, "POST /v1/session/code /v1/session/passkey-challenge"],
  [everyone, "DELETE /v1/session"],
  [needs(OFFICE, "read"), "GET /staff/money/closing /staff/money/sepa-files/:id /staff/orders/:id/clerks"],
  [needs(OFFICE, "moveMoney"), "POST /staff/money/refund-accounts/:id /staff/money/discarded-files/:id"],
  [needs(OFFICE, "trade"), "POST /staff/money/sepa-files /staff/money/sepa-files/:id"],
  // These take a proof that no credential replaces. WebSockets without an upgrade are in the tests of their APIs.
  [noOne, "POST /v1/session/mail /v1/session/setup /v1/session/passkey /webhooks/stripe /v1/cluster/query"],
  [noOne, "GET /v1/cluster/deployment /v1/cluster/past /v1/cluster/history /v1/cluster/history/digest"],
  [() => undefined, "GET /v1/ws /ws /ws/* /stream /stream/ws/* /ws-api/v3"],
  [({ isSession = false }) => isSession, "POST /v1/passkeys/challenge"],
  [({ isSession }) => (isSession ? undefined : false), "POST /v1/passkeys"],
  // Sign-up is closed here, and no user has come by it.
  [noOne, "POST /v1/session/new-passkey-challenge /v1/session/new-passkey /v1/mails/code /v1/mails"],
  [everyone, "GET /v1/customers/provider"],
  [needs(["operator"], "moveMoney"), "POST /v1/customers/withdraw"],
  [({ isSession, role }) => isSession === true && role === "operator", "POST /v1/customers/save-destination"],
  [
    ({ isSession, role }) => isSession === true && role === "operator" && undefined,
    "POST /v1/customers/create-key",
  ],
  [({ isSession, role }) => isSession === true && TRADERS.includes(role!), "POST /v1/customers/revoke-key"],
  [needs(["operator"], "moveMoney"), "POST /v1/customers/upload-statement"],
  [needs(["operator"], "moveMoney"), "GET /v1/customers/payment-file"],
  [
    ({ role, limit }) => role === "operator" && limit === undefined,
    "POST /v1/keys /v1/customers/set-postal-address",
  ],
  [
    ({ role, limit }) => role === "operator" && limit === undefined,
    "GET /staff/mails /staff/mails/:name /staff/mails/:name/:nth",
  ],
  [
    needs(["operator"], "operate"),
    "GET /v1/past /v1/past/actions /v1/past/:position /v1/past/:position/:service/:query",
  ],
  [needs(["operator"], "operate"), "GET /v1/cluster/effects"],
  [needs(["operator"], "operate"), "POST /v1/cluster/effects/retry /v1/cluster/effects/abandon"],
  [needs(["operator", "organiser"], "read"), "GET /staff/site"],
  [everyone, "GET /staff/time-zone"],
  // An organiser passes the route, and the ticket office refuses it a show that is not its own.
  [
    (holder) => holder.role !== "organiser" && needs(OFFICE, "read")(holder),
    "GET /staff/shows/:id/attendees /staff/shows/:id/codes",
  ],
  [needs([...OFFICE, "organiser"], "read"), "GET /staff/money /staff/money/month /staff/money/documents"],
  [
    needs(OFFICE, "read"),
    "GET /staff/money/invoices/:id /staff/money/receipts/:id /staff/money/bank /staff/money/bank/:id /staff/money/bank/entries",
  ],
  [
    needs(OFFICE, "moveMoney"),
    `POST /staff/money/bank /staff/money/bank/:id /staff/money/bank/:id/dismissal /staff/money/accounts/:id
    /staff/money/bank/:id/assignment /staff/money/bank/:id/undo /staff/money/bank/:id/duplicate
    /staff/money/bank/:id/order /staff/money/bank/dismissals /staff/money/bank/gaps /staff/money/bank/balances`,
  ],
  [needs(OFFICE, "trade"), "POST /staff/money/refunds/:id /staff/money/invoices /staff/money/invoices/:id"],
  // It lists the orders before it erases them.
  [(holder) => needs(OFFICE, "trade")(holder) && needs(OFFICE, "read")(holder), "POST /staff/money/forget"],
  [only("read"), "GET /v1/ticketing/ticket-code /v1/ticketing/payment-page"],
  [anyCredential, "GET /v1/ticketing/proof-challenge"],
  [anyCredential, "POST /v1/ticketing/scan"],
  [
    (holder) =>
      holder.role === "clerk" && needs(OFFICE, "trade")(holder)
        ? undefined
        : needs(["operator"], "trade")(holder),
    "POST /v1/ticketing/prove",
  ],
];

const nameOf = ({ method, url }: Route): string => `${method} ${url}`;

function rules(): ReadonlyMap<string, Rule> {
  const written = TABLE.flatMap(([rule, routes]) => {
    const [method, ...urls] = routes.split(/\s+/);
    return urls.map((url) => [`${method} ${url}`, rule] as const);
  });
  const ofContracts = allProtocolsOf(application).flatMap(({ contract: { name, commands, queries } }) => [
    ...Object.entries(commands).map(
      ([each, it]) => [`POST /v1/${name}/${kebab(each)}`, commandRule(it)] as const,
    ),
    ...Object.entries(queries).map(
      ([each, it]) => [`GET /v1/${name}/${kebab(each)}`, requestRule(it, "read")] as const,
    ),
  ]);
  const ofBinance = node.routes().filter(({ url }) => isOfBinance(url));
  return new Map([
    ...written,
    ...ofContracts,
    ...ofBinance.map((route) => [nameOf(route), binanceRule(route)] as const),
  ]);
}

function commandRule(command: CommandDefinition): Rule {
  const isOfOperators = command.roles === Role.Operator || command.roles === (Role.Operator | Role.Gateway);
  const rule = requestRule(command, command.movesMoney ? "moveMoney" : isOfOperators ? "operate" : "trade");
  return (holder) =>
    holder.limit === "account" || (command.grantsAccess && holder.limit !== undefined) ? false : rule(holder);
}

/** The service decides by its data for all but operators, whose accounts all are. */
function requestRule(
  { roles = 0, fields }: Pick<CommandDefinition, "fields"> & { roles?: number },
  right: Right,
): Rule {
  return (holder) => {
    const { role, limit } = holder;
    if (!has(holder, right)) return false;
    const bit = Role[(role![0]!.toUpperCase() + role!.slice(1)) as keyof typeof Role];
    if (roles !== 0 && (roles & bit) === 0) return false;
    if (limit === "account") return "accountId" in fields ? false : undefined;
    return role === "operator" ? true : undefined;
  };
}

function binanceRule({ method, url }: Route): Rule {
  const isMarketData =
    /\/(ping|time|exchangeInfo|executionRules|referencePrice|depth|\w*[tT]rades|(ui)?[kK]lines|avgPrice|ticker|system|margin)\b/;
  if (method === "GET" && isMarketData.test(url) && !url.endsWith("myTrades")) return everyone;
  return ({ credential, role }) => (role === undefined || credential.key === undefined ? false : undefined);
}

/** Makes a request that passes validation, so that only access can refuse it. */
function requestFor({ method, url }: Route): Sent {
  const path = url.replace(":service/:query", "accounts/assets").replaceAll(/:\w+|\*/g, "1");
  const contractual = node.app.cluster.catalog.requests.find((request) => request.url === url);
  const fields: object = contractual?.example ?? FIELDS[url] ?? {};
  if (method === "GET" || isOfBinance(url)) {
    const pairs = Object.entries(fields).map(([name, value]): [string, string] => [
      name,
      typeof value === "object" ? JSON.stringify(value) : `${value}`,
    ]);
    return { method, path, query: new URLSearchParams(pairs).toString() };
  }
  if (/^\/(v1|webhooks)\//.test(url)) {
    return { method, path, headers: { "content-type": "application/json" }, body: JSON.stringify(fields) };
  }
  const body = new URLSearchParams({
    asset: "1",
    amount: "1",
    hold: "1",
    until: "2027-01-01",
    guest: "Ann",
  }).toString();
  return { method, path, headers: { "content-type": "application/x-www-form-urlencoded" }, body };
}

/** Binance answers it with the status 400. */
const WRONG_BINANCE_SIGNATURE = '"code":-1022';

const FIELDS: Readonly<Record<string, object>> = {
  "/v1/keys": { principalId: 2 },
  "/v1/customers/withdraw": { accountId: 1, assetId: 1, amount: 1, address: "x" },
  "/v1/customers/save-destination": { accountId: 1, assetId: 1, address: "x" },
  "/v1/customers/create-key": { accountId: 1, rights: ["read"] },
  "/v1/ticketing/scan": { code: "x" },
  "/v1/ticketing/prove": { accountId: 1, proof: "x" },
  "/v1/ticketing/proof-challenge": { accountId: 1 },
  "/v1/ticketing/ticket-code": { ticketId: 1 },
  "/v1/ticketing/payment-page": { paymentId: 1 },
};

test("every route of Fastify's router declares its access, and has a rule here", () => {
  const declared = new Set(
    node.app.declaredRoutes.flatMap((route) => (route.access === undefined ? [] : nameOf(route))),
  );
  const undeclared = [
    ...node.routerTable().filter(({ url }) => !url.endsWith("*")),
    ...node.app.declaredRoutes,
  ]
    .map(nameOf)
    .filter((name) => !declared.has(name) && !declared.has(name.slice(0, -1))); // A prefix is also served with a slash.
  expect(undeclared).toEqual([]);
  expect(node.routes().map(nameOf).toSorted()).toEqual([...rules().keys()].toSorted());
});

test("every route admits the credentials of its rule, and refuses all others", async () => {
  const all = rules();
  const wrong: string[] = [];
  let cellCount = 0;
  // Signing out ends the sessions, so it comes last.
  for (const route of node
    .routes()
    .toSorted((one, other) => Number(one.method === "DELETE") - Number(other.method === "DELETE"))) {
    const request = requestFor(route);
    const sent = { ...request, headers: { ...request.headers, "x-forwarded-proto": "https" } };
    const tries = holders.map(async (holder) => {
      const { statusCode, body } = await node.send(holder.credential, sent);
      const mustAdmit = all.get(nameOf(route))!(holder);
      const isRefused = statusCode === 401 || statusCode === 403 || body.includes(WRONG_BINANCE_SIGNATURE);
      if (mustAdmit === isRefused) {
        wrong.push(`${nameOf(route)} with ${holder.name}: ${statusCode} ${body.slice(0, 200)}`);
      }
      cellCount++;
    });
    await Promise.all(tries);
  }
  console.log(`${node.routes().length} routes x ${holders.length} credentials = ${cellCount} cells`);
  expect(wrong.slice(0, 30)).toEqual([]);
});

test("a HEAD request needs the credential of its GET route", async () => {
  const { statusCode } = await node.send({}, { method: "HEAD", path: "/staff/money" });
  expect(statusCode).toBe(401);
});
