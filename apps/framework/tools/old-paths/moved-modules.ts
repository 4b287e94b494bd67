import { codedError, ofMessages, ofStateParts, type, unexported, value } from "./derived-exports.ts";
import type { Moves } from "./move-table.ts";

const INSTANTIATE_CORE = "<<domain/exchange/core/core#instantiateCore>>";
const CATALOG = "<<gateway/catalog#Catalog>>";
const DOCUMENTATION = "gateway/documentation/documentation-server";
const FRAMES = "<<cluster/client-protocol/frame-codec#frames>>";
const FIELD_FORM = "<<domain/contract/wire/json/json#FieldForm>> & { toText(value: unknown): string }";
const CONTRACT = "<<domain/contract/contract#Contract>>";
const NAMED_CLUSTER = "<<cli/connection/named-cluster#NamedCluster>>";
const STAGES = "readonly <<cluster/node/watches/stage-latencies#StageLatency>>[]";
const PARTITIONS = "<<domain/partitions/partitions#Partitions>>";
const BOTH_BUSINESSES =
  "exchange: <<domain/exchange/exchange-service#Exchange>>, ticketing: <<domain/ticketing/ticketing-service#Ticketing>>";
const BOTH_PARTITIONED =
  "[<<domain/exchange/exchange-partition#partitionedExchange>>(exchange), <<domain/ticketing/ticketing-partition#partitionedTicketing>>(ticketing)]";
const ofDemoApplication = (member: string): Moves[string] =>
  value(
    `<<exchange/application#application>>.${member}`,
    `NonNullable<<<host/application#Application>>["${member}"]>`,
  );
const wrapped = (module: string): string => `domain/exchange/deprecated/${module}`;
const wrappedOffice = (module: string): string => `domain/ticketing/deprecated/${module}`;
const keysOf = (fields: string): Moves[string] =>
  value(`Object.keys(<<${fields}>>)`, `readonly (keyof typeof <<${fields}>>)[]`);
const systemMessage: Moves[string] = ({ name }) => ({
  type: `Parameters<typeof <<cluster/state-machine/system-messages#encode${name}>>>[0]`,
});
const frameEncoder = (frame: string, parameters: string): Moves[string] => {
  const names = parameters.replaceAll(/: \w+/g, "");
  return value(`(${names}) => ${FRAMES}.${frame}.encode({ ${names} })`, `(${parameters}) => Uint8Array`);
};

/**
 * Present places of the modules and exports of releases. `npm pack` generates aliases from it, and `npm run generate`
 * `generated/forwarded-paths.txt` for clones. Add a row with every move; a test names what is missing.
 *
 *     "domain/exchange/*": "trading/*"                    a folder, with everything below it
 *     "gateway/{csv, cors}": "gateway/http/*"             some modules of a folder
 *     "host/links": "host/options/links"                  a module
 *     "host/options": ["host/options", "host/flags"]      a module that was split; the main part first
 *     "host/links#{linksOf, Link}": "host/link-table"     exports that have moved
 *     "host/links#linksOf": "#readLinks"                  a renamed export; or "host/link-table#readLinks"
 *     "host/links#NoLinkError": codedError                an export that follows from others: see derived-exports.ts
 *     "host/links#parse": "deprecated/host/links"         what nothing else uses any more: see apps/deprecated
 *
 * The rows with JavaScript in strings are frozen: a new row names a place, never code.
 *
 * A target may be a former name itself, so rows stay as they are when their target moves again. Rows count only for
 * what a module no longer has, and the first one that leads somewhere wins. The exception is a row into
 * `domain/NAME/deprecated/`, whose wrapper replaces an export that has another signature now.
 */
export const movedModules: Moves = {
  "test-kit/tested#highestVersion": "host/application#versionOf",
  "web/contract-route#contractRoute": value(
    "<<web/contract-page#!contractRoute>>({ contracts: [] })",
    "<<gateway/gateway-plugin#GatewayPlugin>>",
  ),

  // The client, in a part for the framework and one for each business.
  "client/{api, client, client-options, lockstep-error}": "gateway/client/*",
  "client/requests/*": "gateway/client/requests/*",
  "client/exchange/{decimals, in-decimals}": "gateway/client/units/*",
  "client/exchange/market": ["trading/client/market", "gateway/client/index"],
  "client/exchange/{markets, order-book}": "trading/client/*",
  "client/exchange/own-account": "trading/client/own-account",
  "client/messages/{access, accounts, statement}": "gateway/client/messages/*",
  "client/messages/{exchange, exchange-history, positions}": "trading/client/messages/*",
  "client/messages/{ticketing, ticketing-history}": "theatre/client/messages/*",
  "client/lockstep-api": "client/index",

  // Features of the exchange and of the ticket office.
  "cli/commands/exchange/fix-command": "fix/fix-command",
  "cli/commands/exchange/*": "trading/cli/*",
  "cli/commands/ticketing/*": "theatre/cli/*",
  "cli/lobster/*": "trading/cli/lobster/*",
  "cli/input/import-account": "trading/cli/import-account",
  "cli/commands/ticket-commands#Show": type(
    "Readonly<{ showId: number; name: string; phase: string; onSaleAt: number; startsAt?: number; freeCount: number }>",
  ),
  "cli/input/seat-names": "theatre/cli/seat-names",
  "binance/orders/order-numbers": "trading/adapters/order-numbers",
  "binance/requests/recent-values": "trading/adapters/recent-values",
  "exchange/books-report": "trading/books-report",
  "exchange/traders/chance": "host/demo/chance",
  "exchange/traders/theatregoer": "theatre/demo/theatregoer",
  "exchange/traders/*": "trading/demo/*",
  "exchange/traders/cast#TRADERS_PRINCIPAL_ID": "host/demo/demo-data#BOTS_PRINCIPAL_ID",
  "exchange/traders/cast#theatregoerAccountIds": value("[8, 9]", "readonly number[]"),
  "exchange/demo#demo": ofDemoApplication("demo"),
  "exchange/subjects": "theatre/seat-subject",
  "exchange/subjects#subjects": ofDemoApplication("subjects"),
  "exchange/subjects#labelOf": ofDemoApplication("labelOf"),
  "exchange/exchange-routes#exchangeRoutes": value(
    "async (app) => { for (const { name, plugins } of <<exchange/application#application>>.features) { for (const plugin of (/theatre|email|binance/.test(name) ? await plugins() : [])) { if (plugin !== <<theatre/payments/payments-plugin#payments>>) await app.register(plugin); } } }",
    "<<gateway/gateway-plugin#GatewayPlugin>>",
  ),
  "theatre/emails/{mailer, open-mailer, outbox, smtp-mailer}": "host/email/*",
  "theatre/emails/mail-routes": "host/email/outbox-routes",
  "theatre/emails/mail-routes#mailRoutes": value(
    "(outbox) => async (app) => void (await app.register(<<host/email/outbox-routes#outboxRoutes>>(outbox, [<<theatre/emails/undelivered-emails#undeliveredEmails>>(app.cluster)])))",
    "(outbox: <<host/email/outbox#EmailOutbox>> | undefined) => <<gateway/gateway-plugin#GatewayPlugin>>",
  ),
  "theatre/site/html": "host/pages/html",
  "theatre/staff/staff-pages": "host/pages/staff-pages",
  "host/application#DEFAULT_APPLICATION": "host/application-folder",
  "host/options/payment-service": "theatre/payments/payment-service",
  "host/forms/reference-data": "trading/markets/reference-data",
  "host/forms/readable-forms#readableForms": value(
    "<<host/forms/readable-forms#readableFormsOf>>([<<trading/markets/market-unit#marketUnit>>])",
    "ReturnType<typeof <<host/forms/readable-forms#readableFormsOf>>>",
  ),
  "host/forms/other-forms#UnitName": () => ({ type: '"market" | "asset"' }),
  "host/forms/other-forms#Units": "host/node/notation/unit#Scope",
  "host/forms/other-forms": "host/node/notation/readable-fields",
  "host/node/notation/readable-fields#OtherForm": "#ReadableField",
  "host/node/notation/readable-fields#FormTree": "#FieldTree",
  "host/node/notation/readable-fields#otherFormsOf": "#readableFieldsOf",
  "host/node/notation/readable-fields#formTreeOf": "#fieldTreeOf",
  "host/node/notation/readable-fields#areOtherForms": "#hasReadableFields",
  "host/forms/readable-forms": "host/node/notation/notation",
  "host/node/notation/notation#readableFormsOf": "#notationOf",
  "host/forms/named-things": "host/node/notation/entity-lookup",
  "host/node/notation/entity-lookup#NamedThings": "#EntityLookup",
  "host/forms/nearest-names": "host/node/nearest-names",

  // The field's names in the host, the ticket office's servers and FIX.
  "fix/orders/account-session#TradingDesk": "#AccountSession",
  "fix/orders/algo-orders#WORKED_PREFIX": "#ALGO_PREFIX",
  "fix/orders/algo-orders#WorkedOrders": "#AlgoOrders",
  "fix/orders/algo-terms#PART_TERMS": "#CHILD_TERMS",
  "fix/orders/algo-terms#WORKED_TERMS": "#ALGO_TERMS",
  "fix/orders/algo-terms#readWorkedTerms": "#readAlgoTerms",
  "host/email/mailer#MailAddress": "#EmailAddress",
  "host/email/mailer#Mail": "#Email",
  "host/email/mailer#MailRefusedError": "#EmailRefusedError",
  "cluster/transport/outbox#Outbox": "#FrameOutbox",
  "fix/session/outbox#Outbox": "#SessionOutbox",
  "host/email/outbox#Outbox": "#EmailOutbox",
  "host/email/outbox#StoredMail": "#StoredEmail",
  "host/history/forwarded-queries#vouchedQueries": "#forwardedQueries",
  "host/history/forwarded-queries#VouchedAnswer": "#ForwardedAnswer",
  "host/history/forwarded-queries#askVouched": "#forwardQuery",
  "host/history/rows/disk-quota#RoomOptions": "#DiskQuotaOptions",
  "host/history/rows/disk-quota#Room": "#DiskQuota",
  "host/history/rows/throttle#Pace": "#Throttle",
  "host/options/command-text#inWords": "#commandText",
  "host/sign-in/email-codes#MailProof": "#EmailProof",
  "host/sign-in/email-codes#MailCode": "#EmailCode",
  "host/sign-in/email-codes#MailCodes": "#EmailCodes",
  "host/sign-in/email-limit#limitMails": "#limitEmails",
  "host/sign-in/email-routes#mailRoutes": "#emailRoutes",
  "theatre/emails/email-page#MailContent": "#EmailContent",
  "theatre/emails/email-page#mailText": "#emailText",
  "theatre/emails/email-page#mailHtml": "#emailHtml",
  "theatre/emails/email-writer#MailWriter": "#EmailWriter",
  "theatre/site/after-sale/ticket-swap-routes#exchangeRoutes": "#ticketSwapRoutes",
  "theatre/site/guest-tickets#TicketsOfEvening": "#TicketsOfPerformance",
  "theatre/site/guest-tickets#ticketsOf": "#ticketsOfAccount",
  "theatre/site/pages/tickets#paymentPage": "theatre/site/pages/payment",
  "theatre/site/pages/cart#HeldEvening": "#HeldPerformance",
  "theatre/site/programme#Evening": "#Performance",
  "theatre/site/programme#Repertoire": "#Programme",
  "theatre/site/venue#House": "#Venue",
  "theatre/site/venue#readHouse": "#readVenue",
  "theatre/staff/month-file#WAYS": "#PAYMENT_METHODS",
  "theatre/staff/venue-clock#HouseClock": "#VenueClock",
  "fix/orders/trading-desk": "fix/orders/account-session",
  "fix/orders/worked-orders": "fix/orders/algo-orders",
  "fix/orders/worked-terms": "fix/orders/algo-terms",
  "domain/contract/wire/json/usual-json": "domain/contract/wire/json/fast-json-reader",
  "domain/contract/wire/json/fast-json-reader#UsualJson": "#FastJsonReader",
  "domain/contract/wire/json/usual-values": "domain/contract/wire/json/fast-json-values",
  "domain/contract/wire/json/fast-json-values#UsualValues": "#FastValuesReader",
  "domain/contract/wire/json/fast-json-values#usualValues": "#fastValuesReader",
  "gateway/websocket/usual-command": "gateway/websocket/fast-command",
  "gateway/websocket/fast-command#UsualCommand": "#FastCommand",
  "gateway/websocket/fast-command#readUsualCommand": "#readFastCommand",
  "gateway/requests/patiently": "gateway/requests/election-retry",
  "gateway/requests/election-retry#patiently": "#retryDuringElection",
  "cluster/maintenance/forced-recovery#sealedAnew": "#resealBatch",
  "host/application-folder#usualApplication": "#defaultApplicationName",
  "host/options/command-lines#usualStartCommand": "#defaultStartCommand",
  "host/create/samples#USUAL_SAMPLE": "#DEFAULT_SAMPLE",
  "host/history/rows/pace": "host/history/rows/throttle",
  "host/history/rows/room": "host/history/rows/disk-quota",
  "host/history/thread-words": "host/history/thread-messages",
  "host/history/vouched-queries": "host/history/forwarded-queries",
  "host/time-machine/past-words": "host/time-machine/past-messages",
  "host/options/command-words": "host/options/command-text",
  "host/sign-in/mail-codes": "host/sign-in/email-codes",
  "host/sign-in/mail-limit": "host/sign-in/email-limit",
  "host/sign-in/mail-routes": "host/sign-in/email-routes",
  "theatre/emails/mail-page": "theatre/emails/email-page",
  "theatre/emails/mail-sender": "theatre/legacy/mail-sender",
  "theatre/emails/mail-writer": "theatre/emails/email-writer",
  "theatre/site/after-sale/exchange-page": "theatre/site/after-sale/ticket-swap-page",
  "theatre/site/after-sale/exchange-routes": "theatre/site/after-sale/ticket-swap-routes",
  "theatre/site/house": "theatre/site/venue",
  "theatre/site/repertoire": "theatre/site/programme",
  "theatre/staff/house-clock": "theatre/staff/venue-clock",

  // The ticket office's servers.
  "exchange/site/*": "theatre/site/*",
  "exchange/staff/*": "theatre/staff/*",
  "exchange/payments/*": "theatre/payments/*",
  "theatre/staff/money-facts#{isOwedMoney}": "theatre/legacy/owed-guest",
  "theatre/payments/bank/match-transfers": "theatre/legacy/match-transfers",
  "theatre/payments/bank/*": "host/features/bank/*",
  "exchange/books/*": "theatre/books/*",
  "exchange/tickets/*": "theatre/documents/*",
  "exchange/mails/*": "theatre/emails/*",
  "exchange/hall-zones": "theatre/hall-zones",

  // The test kit, without the parts of the businesses.
  "test-kit/models/{exchange-historian, order-book-model, trading-hours-model}": "trading/testing/models/*",
  "test-kit/models/{seat-map-model, ticketing-historian}": "theatre/testing/models/*",
  "test-kit/simulator/workloads/{exchange-clients, exchange-workload, quoting-workload, trading-workload}":
    "trading/testing/workloads/*",
  "test-kit/simulator/workloads/{office-commands, ticketing-workload}": "theatre/testing/workloads/*",
  "test-kit/simulator/workloads/accounts-setup#{by, byOperator}": "exchange/testing/requests",
  "test-kit/drawing/encode-request": "exchange/testing/requests",
  "test-kit/drawing/book-drawing": "trading/testing/book-drawing",
  "test-kit/drawing/message-words": "test-kit/drawing/message-text",
  "test-kit/costs/full-states#{MARKET, ORDERS, playDeepBook}": "trading/testing/costs",
  "test-kit/costs/full-states#playStadium": "theatre/testing/costs",
  "test-kit/costs/full-crowds": [
    "theatre/testing/costs",
    "trading/testing/costs",
    "test-kit/costs/full-states",
  ],
  "test-kit/simulator/faults/service-mutants#ServiceMutant": "test-kit/simulator/faults/service-mutant",
  "test-kit/simulator/faults/founding-trouble": "test-kit/simulator/faults/bootstrap-trouble",
  "test-kit/simulator/faults/founding-trouble#FoundingTrouble":
    "test-kit/simulator/faults/bootstrap-trouble#BootstrapTrouble",

  // Modules that kept their names in other folders.
  "binance/{account, account-events, history-rows}": "binance/account/*",
  "binance/{exchange-info, kline-intervals, klines, market-data, symbols, tickers, trades}":
    "binance/markets/*",
  "binance/{client-order-ids, listed-orders, order-changes, order-entry, order-form, order-history}":
    "binance/orders/*",
  "binance/{order-ids, order-list-queries, order-lists, order-queries}": "binance/orders/*",
  "binance/{binance-error, binance-request, parameters, recent-values, signed-form, to-binance-error}":
    "binance/requests/*",
  "cli/commands/{calendar-commands, import-commands, market-commands, trading-list-commands}":
    "cli/commands/exchange/*",
  "cli/commands/{capture-command, history-command, log-commands, replay-command}": "cli/commands/log/*",
  "cli/commands/{key-commands, members-commands, node-commands, recover-commands}": "cli/commands/cluster/*",
  "cli/commands/{snapshot-commands, status-commands, upgrade-commands}": "cli/commands/cluster/*",
  "cli/commands/{project-commands, request-commands, schema-commands}": "cli/commands/services/*",
  "cli/commands/{queue-command, takings-command}": "cli/commands/ticketing/*",
  "cli/commands/init-command": "cli/commands/cluster/init-command",
  "cli/commands/order-commands": "cli/commands/exchange/order-commands",
  "cli/commands/{history-rows-commands, state-commands}": "cli/commands/log/*",
  "cli/commands/contract-commands": "cli/commands/services/contract-commands",
  "cli/commands/ticket-commands": "cli/commands/ticketing/ticket-commands",
  "client/{decimals, in-decimals, market, markets, order-book, own-account}": "client/exchange/*",
  "client/{connection, credentials, http-client, no-answer, promise, requester, requests-in-flight}":
    "client/requests/*",
  "client/{subscription, subscriptions}": "client/requests/*",
  "cli/{cluster-status, credentials, first-account, gateway-probe, member-addresses, named-cluster}":
    "cli/connection/*",
  "cli/{native-client, role-names, running-node}": "cli/connection/*",
  "cli/{calendar, import-account, moment-option, name-options, named-request, pasted-words}": "cli/input/*",
  "cli/{positive-integer, request-fields, seat-names}": "cli/input/*",
  "cli/lobster-import": "cli/lobster/lobster-import",
  "cli/{break-point, decoded-commands, log-segments, node-directory, open-past, replay-comparison}":
    "cli/node-data/*",
  "cli/{snapshot-files}": "cli/node-data/*",
  "cli/{entity-text, progress, rejection-text, terminal-text, text-table, written-table}": "cli/output/*",
  "cluster/log/{batch, batch-builder, cluster-time, command-cursor, sealed-entry-codec, sequencer}":
    "cluster/log/batches/*",
  "cluster/log/{term-runs}": "cluster/log/batches/*",
  "cluster/transport/open-files#openFilesMax": "cluster/transport/tcp",
  "cluster/log/{archive, directory, directory-lock, disk-space, private-files, state-file}":
    "cluster/log/disk/*",
  "cluster/log/{damage, damaged-lmdb-log, damaged-log, lmdb-log-opening, log-fetch, log-repair}":
    "cluster/log/recovery/*",
  "cluster/log/{recovery, segment-rebuild, segment-verification, segment-verifier, verifier-process}":
    "cluster/log/recovery/*",
  "cluster/node/{admin-request, admin-requests, past-states}": "cluster/node/administration/*",
  "cluster/node/{election-log, majority-watch, stage-latencies, stage-watch}": "cluster/node/watches/*",
  "cluster/snapshots/{snapshot-fetch, snapshot-offer, snapshot-receiver, snapshot-sender}":
    "cluster/snapshots/transfer/*",
  "cluster/snapshots/{snapshot-transfer, transfer-word}": "cluster/snapshots/transfer/*",
  "cluster/state-machine/{service-calls, service-context, service-table}": "cluster/state-machine/services/*",
  "cluster/state-machine/{byte-ring, digest, idempotency, outputs, payload-slab, reply-ring, session}":
    "cluster/state-machine/tables/*",
  "cluster/state-machine/{session-table, skips, slot-index, timers}": "cluster/state-machine/tables/*",
  "cluster/transport/{peer-batch-memory, peer-certificates, peer-error, peer-frame, peer-frame-reader}":
    "cluster/transport/peers/*",
  "cluster/transport/{peer-greeting, peer-inlet, peer-listener, peer-message, peer-outbox, peer-outlet}":
    "cluster/transport/peers/*",
  "cluster/transport/{peer-stream, peer-tcp, peer-transfer, peer-wire}": "cluster/transport/peers/*",
  "domain/contract/codec/{contract-messages, contract-service, message-set, service-binding}":
    "domain/contract/codec/binding/*",
  "domain/contract/codec/{service-types, typed-client}": "domain/contract/codec/binding/*",
  "domain/contract/contract-error": "domain/contract/errors/contract-error",
  "domain/contract/{json, json-schema, known-ids, parse-json}": "domain/contract/json/*",
  "domain/contract/{contract-changes, contract-schema, contract-shape, field-order, names, primitives}":
    "domain/contract/schema/*",
  "domain/contract/{reserved-names, schema}": "domain/contract/schema/*",
  "domain/contract/{base64, find-place, integer-kinds, integers, text, wall-clock}":
    "domain/contract/values/*",
  "domain/exchange/{account-agreements, connections, inner-context, joint-orders, market-calendar}":
    "domain/exchange/commands/*",
  "domain/exchange/{market-operations, order-changes, order-check, order-entry, order-links, orders-end}":
    "domain/exchange/commands/*",
  "domain/exchange/{trade-corrections}": "domain/exchange/commands/*",
  "domain/exchange/{candles, closed-order-rows, exchange-rows, placed-order-rows, standing-trades}":
    "domain/exchange/history/*",
  "domain/exchange/{auction-price, book-checksum, level-pages, market, market-memory, market-rules}":
    "domain/exchange/markets/*",
  "domain/exchange/{markets, order-book, price-ladder, trading-hours, trigger-queue, triggers}":
    "domain/exchange/markets/*",
  "domain/exchange/{exchange-commands, exchange-enums, exchange-events, exchange-fields}":
    "domain/exchange/messages/*",
  "domain/exchange/{exchange-questions, exchange-rejections, exchange-replies}": "domain/exchange/messages/*",
  "domain/exchange/{account-terms, client-order-ids, closed-orders, closed-records, fees}":
    "domain/exchange/orders/*",
  "domain/exchange/{order-conditions, order-fields, order-flags, order-pool, order-terms, orders}":
    "domain/exchange/orders/*",
  "domain/exchange/{unfilled-orders}": "domain/exchange/orders/*",
  "domain/exchange/{market-data, message-layout, order-answers, order-events, order-fills}":
    "domain/exchange/output/*",
  "domain/exchange/{recent-trades}": "domain/exchange/output/*",
  "domain/exchange/{balance-events, call-auctions, conditional-rules, market-phases, market-sweep}":
    "domain/exchange/trading/*",
  "domain/exchange/{matching, order-execution, order-rules, phase-rules, settlement, trading}":
    "domain/exchange/trading/*",
  "domain/exchange/{triggered-orders}": "domain/exchange/trading/*",
  "domain/ticketing/{catalogue, catalogue-state, chart, chart-builder, chart-desk, demo-hall}":
    "domain/ticketing/halls/*",
  "domain/ticketing/{demo-shows, hall-plan, seating-plan, show}": "domain/ticketing/halls/*",
  "domain/ticketing/{best-available, hold-changes, hold-checks, hold-counter, hold-desk, hold-table}":
    "domain/ticketing/holds/*",
  "domain/ticketing/{outage-watch, seat-lists, single-seat-rule}": "domain/ticketing/holds/*",
  "domain/ticketing/{contract-part, ticketing-fields, ticketing-rejections}": "domain/ticketing/messages/*",
  "domain/ticketing/{box-office, office-change, office-events, refusal}": "domain/ticketing/office/*",
  "domain/ticketing/{sold-tickets, ticket-table, till}": "domain/ticketing/tickets/*",
  "gateway/{access-keys, authentication-plugin, authenticator, key-cache, page-access, replay-guard}":
    "gateway/access/*",
  "gateway/{request-signature, secret-box, signed-write}": "gateway/access/*",
  "gateway/{documentation-server, example, openapi}": "gateway/documentation/*",
  "gateway/{catch-up, decoded-event, event-hub, event-stream, past-events, recent-events}":
    "gateway/events/*",
  "gateway/{answer-headers, bare-route, csv, field-forms, field-reader, graceful-close, health-routes}":
    "gateway/http/*",
  "gateway/{http-routes, json-body, leader-redirect, load-limits, parameters, problem-answers}":
    "gateway/http/*",
  "gateway/{counted-histogram, metrics, request-counts, request-histogram, stage-histogram}":
    "gateway/metrics/*",
  "gateway/{answer-desk, cluster-plugin, cluster-rejections, gateway-cluster, idempotency}":
    "gateway/requests/*",
  "gateway/{request-options, requests, to-problem}": "gateway/requests/*",
  "host/history/{commit-schedule, history-directory, kept-rows, member-copy, member-proof, pace}":
    "host/history/rows/*",
  "host/history/{remake-rows, room}": "host/history/rows/*",
  "host/{demo-filler, demo-program, developer, start-page}": "host/demo/*",
  "host/{data-owner, directory-size, key-file, text-file}": "host/files/*",
  "host/{local-cluster, local-ports, node-control, ready, signals}": "host/local-cluster/*",
  "host/{command-lines, founders, home-path, links, members, missing-values, options, origins, proxies}":
    "host/options/*",
  "host/{contract-editions, contract-fingerprint, generated-messages}": "host/versions/*",
  "test-kit/checkers/{bit-set, counterexample, key-value-model, linearizability, linearization-search}":
    "test-kit/checkers/linearizability/*",
  "test-kit/checkers/{open-operations, register-model, seen-configurations, sequential-model}":
    "test-kit/checkers/linearizability/*",
  "test-kit/{any-request, batch-maker, book-drawing, message-words, random, table-drawing, vocabulary}":
    "test-kit/drawing/*",
  "test-kit/{determinism-guard, machine-run, services-state, small-cluster, tested}": "test-kit/machine/*",

  // Modules that were renamed, joined or split.
  "binance/streams/stream-source": "binance/streams/polled-stream",
  "cli/cluster-identity": "cli/connection/gateway-probe",
  "cli/nearest-names": "host/forms/nearest-names",
  "client/generated/access-api": "client/messages/access",
  "client/generated/accounts-api": "client/messages/accounts",
  "client/generated/exchange-api": "client/messages/exchange",
  "client/generated/exchange-history-api": "client/messages/exchange-history",
  "client/generated/statement-api": "client/messages/statement",
  "client/generated/ticketing-api": "client/messages/ticketing",
  "client/generated/ticketing-history-api": "client/messages/ticketing-history",
  "cluster/client/cluster-port": "domain/contract/cluster-port",
  "cluster/history/memory-history-store": "test-kit/memory/memory-history-store",
  "cluster/history/projection": [
    "domain/contract/projection",
    "cluster/history/history",
    "domain/contract/values/wall-clock",
  ],
  "cluster/log/damaged-memory-log": "test-kit/memory/damaged-memory-log",
  "cluster/remote-services/link-messages": "cluster/state-machine/system-messages",
  "cluster/snapshots/memory-snapshots": "test-kit/memory/memory-snapshots",
  "cluster/state-machine/service": "domain/contract/context",
  "cluster/u53": "domain/contract/values/integers",
  "domain/exchange/{lobster, lobster-rows}": "cli/lobster/*",
  "exchange/{other-forms, reference-data}": "host/forms/*",
  "host/thread-priority": "cluster/thread-priority",
  "test-kit/simulator/raft/memory-storage": "cluster/raft/memory-storage",
  "web/page-folder": "web/page-assets",

  // Exports that have moved, or have other names.
  "binance/commission#commissionOf": "binance/account/account",
  "binance/exchange-info#wantedSymbols": "binance/markets/wanted-symbols",
  "binance/order-changes#amendOrder": "binance/orders/amendments",
  "binance/order-changes#cancelledBody": "binance/orders/cancelled-orders",
  "cli/application-machine#replayableOf": "host/versions/service-versions",
  "cli/commands/*#{addCalendarCommands, addCaptureCommand, addContractCommands}": "#addCommands",
  "cli/commands/*#{addHistoryCommand, addImportCommands, addInitCommand}": "#addCommands",
  "cli/commands/*#{addKeyCommands, addLogCommands, addMarketCommands}": "#addCommands",
  "cli/commands/*#{addMembersCommands, addNodeCommands, addProjectCommands}": "#addCommands",
  "cli/commands/*#{addQueueCommand, addRecoverCommands, addReplayCommand}": "#addCommands",
  "cli/commands/*#{addRequestCommands, addSchemaCommands, addSnapshotCommands}": "#addCommands",
  "cli/commands/*#{addStateCommands, addStatusCommands, addTakingsCommand}": "#addCommands",
  "cli/commands/*#{addTicketCommands, addTradingListCommands, addUpgradeCommands}": "#addCommands",
  "cli/sbe/sbe-schema-error#SbeSchemaError": "cli/sbe/xml-element",
  "cli/shared-files#copySharedFiles": "cli/node-data/application-machine",
  "cluster/client-protocol/event-ring#EventPlace": "domain/contract/cluster-port",
  "cluster/client-protocol/frame#{Leader, Refused, Welcome}": "cluster/client-protocol/frame-codec",
  "cluster/client-protocol/frame#SubscribeFrame": "cluster/client-protocol/frame-codec#Subscribe",
  "cluster/history/history-store#{RowKey, RowRange}": "domain/contract/projection",
  "cluster/remote-services/link-commands#UnknownReason": "domain/contract/outcome",
  "cluster/state-machine/service#ClusteredService": "domain/contract/context#Service",
  "cluster/state-machine/service#ServiceCaller": "domain/contract/context#Caller",
  "cluster/state-machine/service#ServiceContext": "domain/contract/context#Context",
  "cluster/state-machine/service#ServiceOutput": "domain/contract/context#Output",
  "cluster/state-machine/service#ServiceRecordOutput": "domain/contract/context#RecordOutput",
  "cluster/state-machine/system-messages#{SYSTEM_SCHEMA_ID, SystemRejection}":
    "domain/contract/errors/system-rejections",
  "domain/exchange/placed-order-rows#PlacedOrder": "domain/exchange/history/followed-orders#FollowedOrder",
  "domain/exchange/written-number#writtenNumber": "cli/lobster/lobster-rows",
  "domain/ticketing/chart#ChartSeat": "domain/ticketing/halls/chart-seats",
  "exchange/seat-subject#seatSubject": "exchange/subjects",
  "exchange/traders/purses#fillPurses": "exchange/traders/traders",
  "gateway/cluster-rejections#CLUSTER_SCHEMA_ID": "domain/contract/errors/system-rejections#SYSTEM_SCHEMA_ID",
  "gateway/websocket/json-message#SubscriptionWish": "#SubscriptionRequest",
  "gateway/kebab#kebab": "domain/contract/schema/names",
  "host/jetstream/log-connection#codeOf": "host/jetstream/log-stream",
  "host/jetstream/snapshot-keeper#SnapshotKeeper": "host/jetstream/node-log",
  "host/options#Wish": "#ParsedOptions",
  "host/shell-word#shellWord": "host/options/command-lines",
  "host/time-machine/past-change#pastChange": "host/time-machine/past-states",

  // The statement, the partitions and the values of the domain, which know no business.
  "domain/history/{account-records, balance-rows, closing-balances, statement, statement-contract}":
    "domain/accounts/statement/*",
  "domain/history/{statement-line, statement-messages}": "domain/accounts/statement/*",
  "domain/history/*": "domain/exchange/positions/*",
  "domain/access/hex": "domain/contract/values/hex",
  "domain/accounts/accounts-limits#{accountsMaxWith}": "domain/accounts/legacy/dense-ledger",
  "domain/accounts/invariant": "domain/contract/values/invariant",
  "domain/history/statement#statement": value(
    "<<domain/accounts/statement/statement#statementOf>>([<<domain/exchange/history/statement-lines#exchangeStatementLines>>, <<domain/ticketing/payments/statement-lines#ticketingStatementLines>>])",
    "<<domain/contract/projection#Projection>>",
  ),
  "domain/partitions/partition-numbers#partitionOf": value(
    "{ market: <<domain/exchange/exchange-partition#partitionOfMarket>>, show: <<domain/ticketing/ticketing-partition#partitionOfShow>>, showSection: <<domain/ticketing/ticketing-partition#partitionOfShowSection>>, ticket: <<domain/ticketing/ticketing-partition#partitionOfTicket>>, id: <<domain/partitions/partition-numbers#partitionOfId>> }",
    'Readonly<Record<"market" | "show" | "showSection" | "ticket" | "id", (id: number) => number>>',
  ),
  "domain/partitions/partition-numbers#numberAs": value(
    `(partition, exchange, ticketing) => ${BOTH_PARTITIONED}.forEach((service) => service.numberAs(partition))`,
    `(partition: number, ${BOTH_BUSINESSES}) => void`,
  ),
  "domain/partitions/partitions-service": "domain/partitions/partitions",
  "domain/partitions/partitions-service#Partitions": () => ({
    value: [
      `class extends ${PARTITIONS} { constructor(ledger, exchange, ticketing) { super(ledger, ${BOTH_PARTITIONED}); } }`,
      `new (ledger: <<domain/accounts/ledger#Ledger>>, ${BOTH_BUSINESSES}) => ${PARTITIONS}`,
    ],
    type: PARTITIONS,
  }),

  // The JavaScript build of the exchange's core, in whose place the classes run.
  "domain/exchange/core/core-build": "domain/exchange/core/core",
  "domain/exchange/core/core-build#CoreBuild": () => ({ type: `typeof ${INSTANTIATE_CORE}` }),
  "domain/exchange/core/core#webAssemblyBuild": "#instantiateCore",
  "exchange/javascript-core/javascript-core#javaScriptBuild": value(
    `() => ${INSTANTIATE_CORE}`,
    `(stopsAt?: (position: number) => boolean) => typeof ${INSTANTIATE_CORE}`,
  ),

  // Modules that were split, so that no two import each other.
  "cluster/raft/core#Role": "cluster/raft/role",
  "cluster/raft/election#stepCandidate": "cluster/raft/candidate",
  "cluster/raft/election#{leaderRemoved, offerLeadership, sendTimeoutNow, transferLeadership}":
    "cluster/raft/leadership-transfer",
  "cluster/raft/replication#{broadcastAppend, broadcastHeartbeat, sendAppend, sendNewEntries}":
    "cluster/raft/broadcast",
  "domain/exchange/orders/order-flags#{flagsFromStored, storedFlags}": "domain/exchange/legacy/old-state",
  "domain/contract/codec/message-text": "domain/contract/wire/codec/message-json",
  "domain/contract/codec/growth#{findGrowth, firstVersion, unicodeSince}": "domain/contract/codec/shape",
  "domain/ticketing/seating/seat-reader#{seatKey, spellingsOf}": "domain/ticketing/seating/seat-keys",
  "domain/ticketing/office/office-change": wrappedOffice("office-change"),
  "domain/ticketing/after-sale/exchanged-price#{exchangedDifferences, readPlaces}":
    wrappedOffice("office-change"),
  "domain/ticketing/payments/held-together#checkHolds": wrappedOffice("office-change"),
  "domain/ticketing/seating/seat-names#readSeatNames": wrappedOffice("office-change"),
  "domain/ticketing/holds/own-seats#{Giver, OwnSeats}": wrappedOffice("own-seats"),
  "domain/ticketing/own-seats": wrappedOffice("own-seats"),
  "domain/ticketing/after-sale/after-sale-handlers#AfterSaleHandlers": wrappedOffice("handlers"),
  "domain/ticketing/after-sale/ticket-exchange#TicketExchange": wrappedOffice("handlers"),
  "domain/ticketing/books/invoice-handlers#InvoiceHandlers": wrappedOffice("handlers"),
  "domain/ticketing/fairness/waiting-list-handlers#WaitingListHandlers": wrappedOffice("handlers"),
  "domain/ticketing/holds/hold-handlers#HoldHandlers": wrappedOffice("handlers"),
  "domain/ticketing/payments/payment-handlers#PaymentHandlers": wrappedOffice("handlers"),
  "domain/ticketing/series/subscription-handlers#SubscriptionHandlers": wrappedOffice("handlers"),
  "domain/ticketing/shows/show-handlers#ShowHandlers": wrappedOffice("handlers"),
  "domain/ticketing/shows/show-refunds#ShowRefunds": wrappedOffice("handlers"),
  "domain/ticketing/emails/email-handlers#EmailHandlers": wrappedOffice("handlers"),
  "domain/ticketing/holds/outage-watch#OutageWatch": wrappedOffice("handlers"),
  "domain/ticketing/prices/seat-price#{holdAmount, holdFee, holdTax, seatFee, seatPrice}":
    wrappedOffice("tables"),
  "domain/ticketing/prices/price-types#{priceTypesAt, reassignPriceTypes}": wrappedOffice("tables"),
  "domain/ticketing/fairness/voucher-seats#changedDiscount": wrappedOffice("tables"),
  "domain/ticketing/after-sale/exchanged-price#exchangedPrice": wrappedOffice("tables"),
  "domain/ticketing/shows/takings#{earnedWith, Takings}": wrappedOffice("tables"),
  "domain/ticketing/tickets/ticket-table#TicketTable": wrappedOffice("tables"),
  "domain/ticketing/tickets/ticket-table#ticketTime": "domain/ticketing/legacy/versioned-tickets",
  "domain/ticketing/tickets/ticket-table#TicketFlag": "domain/ticketing/tickets/ticket",
  "domain/ticketing/holds/hold-checks#HoldChecks": wrappedOffice("hold-checks"),
  "domain/ticketing/holds/hold-changes#HoldChanges": wrappedOffice("holds"),
  "domain/ticketing/holds/hold-lifecycle#HoldLifecycle": wrappedOffice("holds"),
  "domain/ticketing/books/receipt-book#ReceiptBook": wrappedOffice("money"),
  "domain/ticketing/payments/ticket-money#TicketMoney": wrappedOffice("money"),
  "domain/ticketing/tickets/ticket-refunds#TicketRefunds": wrappedOffice("money"),
  "domain/ticketing/tickets/till#Till": wrappedOffice("money"),
  "domain/ticketing/emails/emailing-events#EmailingEvents": wrappedOffice("events"),
  "domain/ticketing/office/box-office#BoxOffice": wrappedOffice("office"),
  "domain/ticketing/ticketing-service#Ticketing": wrappedOffice("office"),
  "domain/ticketing/office/office-events#{EventParts, OfficeEvents}": wrappedOffice("events"),
  "domain/ticketing/desk#Desk": () => ({
    value: [
      "class { constructor(office) { this.office = office; } }",
      "abstract new (office: <<domain/ticketing/office/box-office#BoxOffice>>) => Desk",
    ],
    type: "{ readonly office: <<domain/ticketing/office/box-office#BoxOffice>> }",
  }),

  // The field's names in the domain, the cluster and the gateway.
  "domain/ticketing/after-sale/after-sale-desk": "domain/ticketing/after-sale/after-sale-handlers",
  "domain/ticketing/after-sale/ticket-costs": "domain/ticketing/legacy/ticket-costs",
  "domain/ticketing/books/invoice-desk": "domain/ticketing/books/invoice-handlers",
  "domain/ticketing/books/owed-money-desk": "domain/ticketing/books/owed-money-handlers",
  "domain/ticketing/customers/contact-desk": "domain/ticketing/customers/contact-handlers",
  "domain/ticketing/door/door-desk": "domain/ticketing/door/door-handlers",
  "domain/ticketing/fairness/queue-desk": "domain/ticketing/fairness/queue-handlers",
  "domain/ticketing/fairness/voucher-desk": "domain/ticketing/fairness/voucher-handlers",
  "domain/ticketing/fairness/waiting-list-desk": "domain/ticketing/fairness/waiting-list-handlers",
  "domain/ticketing/halls/chart-desk": "domain/ticketing/halls/chart-handlers",
  "domain/ticketing/holds/hold-counter": "domain/ticketing/holds/hold-handlers",
  "domain/ticketing/holds/hold-desk": "domain/ticketing/holds/hold-lifecycle",
  "domain/ticketing/mails/mail-book": "domain/ticketing/emails/email-book",
  "domain/ticketing/mails/mail-desk": "domain/ticketing/emails/email-handlers",
  "domain/ticketing/mails/mailed-events": "domain/ticketing/emails/emailing-events",
  "domain/ticketing/mails/mails-part": "domain/ticketing/emails/emails-part",
  "domain/ticketing/payments/payment-desk": "domain/ticketing/payments/payment-handlers",
  "domain/ticketing/prices/guests": "domain/ticketing/prices/price-types",
  "domain/ticketing/series/series-desk": "domain/ticketing/series/series-handlers",
  "domain/ticketing/series/subscription-desk": "domain/ticketing/series/subscription-handlers",
  "domain/ticketing/shows/show-desk": "domain/ticketing/shows/show-handlers",
  "domain/exchange/trading/cover-orders": "domain/exchange/trading/leg-placement",
  "domain/exchange/trading/covers": "domain/exchange/trading/bracket-legs",
  "domain/exchange/worked-orders/worked-order-commands": "domain/exchange/algo-orders/algo-order-commands",
  "domain/exchange/worked-orders/worked-order-messages": "domain/exchange/algo-orders/algo-order-messages",
  "domain/exchange/worked-orders/worked-orders": "domain/exchange/algo-orders/algo-orders",
  "cluster/node/node-standing": "cluster/node/node-state",
  "cluster/consistency/digest-words": "cluster/consistency/digest-messages",
  "cluster/snapshots/transfer/transfer-word": "cluster/snapshots/transfer/transfer-messages",
  "gateway/requests/answer-desk": "gateway/requests/pending-answers",
  "gateway/websocket/image": "gateway/websocket/channel-snapshot",
  "cluster/client-protocol/event-ring#EventCursor": "#RingCursor",
  "cluster/client-protocol/event-ring#comparePlaces": "#compareCursors",
  "cluster/log/disk/state-file#NodeState": "#StoredNodeState",
  "cluster/members/bootstrap#Founding": "#Bootstrap",
  "cluster/members/node-membership#foundingOf": "#bootstrapOf",
  "cluster/node/node-standing#NodeStanding": "#NodeState",
  "cluster/snapshots/transfer/transfer-word#TransferWord": "#TransferMessage",
  "domain/contract/history-page#pagePlaceOf": "#pageCursorOf",
  "domain/contract/projection#EventPlace": "#EventCursor",
  "domain/contract/cluster-port#EventPlace": "#EventCursor",
  "gateway/cluster-port#EventPlace": "#EventCursor",
  "domain/exchange/exchange-versions#EXACT_COVER": "#EXACT_BRACKET_LEGS",
  "domain/exchange/exchange-versions#WORKED_ORDERS": "#ALGO_ORDERS",
  "domain/exchange/orders/order-fields#OrderDetails": type(
    'Readonly<Record<"executed" | "feeResidual" | "firstPrice" | "firstQuantity" | "firstExecuted" | "firstRemaining" | "fee" | "notional" | "firstNotional" | "expiresAt", number>>',
  ),
  "domain/exchange/orders/order-terms#COVER": "#BRACKET_LEG",
  "domain/exchange/trading/cover-orders#CoverIds": "#LegIds",
  "domain/exchange/trading/cover-orders#CoverOrders": "#LegPlacement",
  "domain/exchange/trading/covers#Covers": "#BracketLegs",
  "domain/exchange/worked-orders/worked-order-commands#WorkedOrderCommands": "#AlgoOrderCommands",
  "domain/exchange/worked-orders/worked-order-messages#WORKED_OF_ACCOUNT_MAX": "#ALGO_ORDERS_OF_ACCOUNT_MAX",
  "domain/exchange/worked-orders/worked-order-messages#workedOrderChannels": "#algoOrderChannels",
  "domain/exchange/worked-orders/worked-order-messages#workedOrderCommands": "#algoOrderCommands",
  "domain/exchange/worked-orders/worked-order-messages#workedOrderEvents": "#algoOrderEvents",
  "domain/exchange/worked-orders/worked-order-messages#workedOrderQueries": "#algoOrderQueries",
  "domain/exchange/worked-orders/worked-order-messages#workedOrderRejections": "#algoOrderRejections",
  "domain/exchange/worked-orders/worked-order-messages#workedOrderReplies": "#algoOrderReplies",
  "domain/exchange/worked-orders/worked-order-messages#workedOrderTimers": "#algoOrderTimers",
  "domain/exchange/worked-orders/worked-orders#WorkedOrder": "#AlgoOrder",
  "domain/exchange/worked-orders/worked-orders#WorkedOrders": "#AlgoOrders",
  "domain/exchange/worked-orders/worked-orders#storedWorkedOrders": "#storedAlgoOrders",
  "domain/ticketing/after-sale/after-sale-desk#AfterSaleDesk": "#AfterSaleHandlers",
  "domain/ticketing/books/invoice-desk#InvoiceDesk": "#InvoiceHandlers",
  "domain/ticketing/books/owed-money-desk#OwedMoneyDesk": "#OwedMoneyHandlers",
  "domain/ticketing/customers/contact-desk#ContactDesk": "#ContactHandlers",
  "domain/ticketing/customers/contact-desk#forgetGuest": "domain/ticketing/legacy/before-orders",
  "domain/ticketing/door/door-desk#DoorDesk": "#DoorHandlers",
  "domain/ticketing/fairness/queue-desk#QueueDesk": "#QueueHandlers",
  "domain/ticketing/fairness/voucher-seats#seatsOfAllocation": value(
    "(office, slot, voucher) => <<domain/ticketing/fairness/voucher-seats#!seatsOfAllocation>>(office, office.holds.showAt(slot), office.holds.accountId[slot], office.holds.placesOf(slot), voucher)",
    "(office: <<domain/ticketing/office/box-office#BoxOffice>>, slot: number, voucher: <<domain/ticketing/fairness/vouchers#Voucher>>) => number[]",
  ),
  "domain/ticketing/fairness/voucher-desk#VoucherDesk": "#VoucherHandlers",
  "domain/ticketing/fairness/waiting-list-desk#WaitingListDesk": "#WaitingListHandlers",
  "domain/ticketing/halls/chart-desk#ChartDesk": "#ChartHandlers",
  "domain/ticketing/halls/hall-plan#AreaPlan": "#GeneralAdmissionPlan",
  "domain/ticketing/holds/best-available#SeatWish": "#SeatRequest",
  "domain/ticketing/holds/hold-counter#HoldCounter": "#HoldHandlers",
  "domain/ticketing/holds/hold-desk#HoldDesk": "#HoldLifecycle",
  "domain/ticketing/mails/mail-book#DueMail": "#DueEmail",
  "domain/ticketing/mails/mail-book#MailBook": "#EmailBook",
  "domain/ticketing/mails/mail-book#mailParts": "#emailParts",
  "domain/ticketing/mails/mail-desk#MailDesk": "#EmailHandlers",
  "domain/ticketing/mails/mailed-events#MailedEvents": "#EmailingEvents",
  "domain/ticketing/mails/mails-part#MailKind": "#EmailKind",
  "domain/ticketing/mails/mails-part#mailsPart": "#emailsPart",
  "domain/ticketing/payments/payment-desk#PaymentDesk": "#PaymentHandlers",
  "domain/ticketing/prices/guests#reseatGuests": "#reassignPriceTypes",
  "domain/ticketing/series/series-desk#SeriesDesk": "#SeriesHandlers",
  "domain/ticketing/series/subscription-desk#SubscriptionDesk": "#SubscriptionHandlers",
  "domain/ticketing/shows/show-desk#ShowDesk": "#ShowHandlers",
  "domain/ticketing/ticketing-limits#placesPerAreaMax": "#generalAdmissionPlacesMax",
  "domain/ticketing/ticketing-versions#DISCREET_REFUSALS": "#DISCREET_REJECTIONS",
  "domain/ticketing/ticketing-versions#LARGER_HOUSES": "#LARGER_VENUES",
  "domain/ticketing/ticketing-versions#MAILS": "#EMAILS",
  "domain/ticketing/ticketing-versions#PATIENCE": "#REPEATED_HOLDS_LIMITED",
  "domain/ticketing/seating/kept-seats#notSaid": "#WHEELCHAIRS_UNSPECIFIED",
  "domain/ticketing/ticketing-versions#WAYS_BACK": "#REFUND_METHODS",
  "gateway/events/decoded-event#comparePlaces": "#compareCursors",
  "gateway/requests/answer-desk#AnswerDesk": "#PendingAnswers",
  "gateway/requests/request-options#parsePlace": "#parseEventCursor",
  "gateway/websocket/channel-subscription#{FetchImage, FetchSnapshot}":
    "gateway/events/channel-follower#FetchSnapshot",
  "gateway/websocket/joint-subscription": "gateway/websocket/channel-subscription",
  "gateway/websocket/joint-subscription#JointSubscription":
    "gateway/websocket/channel-subscription#ChannelSubscription",
  "gateway/websocket/joint-subscription#JointLog": "gateway/events/channel-follower#FollowedLog",
  "gateway/websocket/image#fetchImage": "#fetchSnapshot",

  // Exports that follow from present ones.
  "domain/access/access-messages#*": ofMessages,
  "domain/accounts/accounts-messages#*": ofMessages,
  "domain/exchange/{exchange-messages, exchange-history-messages}#*": ofMessages,
  "domain/history/statement-messages#*": ofMessages,
  "domain/partitions/partitions-messages#*": ofMessages,
  "domain/ticketing/{ticketing-messages, ticketing-history-messages}#*": ofMessages,
  "domain/exchange/account-terms#accountTermNames": keysOf(
    "domain/exchange/messages/exchange-fields#accountTerms",
  ),
  "domain/exchange/market-rules#marketRuleNames": keysOf("domain/exchange/markets/market-rules#ruleFields"),
  "domain/exchange/market-rules#marketRuleNames1": keysOf(
    "domain/exchange/messages/exchange-fields#marketFields",
  ),
  "domain/exchange/recent-trades#tradeFieldNames": keysOf("domain/exchange/output/recent-trades#tradeFields"),
  "domain/ticketing/ticketing-replies#ticketingReplies": value(
    "<<domain/ticketing/ticketing-contract#ticketingContract>>.replies",
    "Readonly<Record<string, <<domain/contract/contract#MessageDefinition>>>>",
  ),
  "domain/partitions/partitions-messages#PartitionsAccounts": type(
    'Pick<<<domain/accounts/accounts-messages#BoundAccounts>>, "deposit" | "withdraw">',
  ),
  "gateway/websocket/text-frame#textFrame": value(
    "(text) => <<gateway/websocket/text-frames#textFrames>>([text])",
    "(text: string) => Buffer",
  ),
  "cli/credentials#KeyFileError": codedError,
  "cli/named-request#UnknownNameError": codedError,
  "cli/native-client#NoLeaderError": codedError,
  "cli/open-past#ForeignCaptureError": codedError,
  "cli/open-past#NoPastError": codedError,
  "cli/running-node#NoLocalNodeError": codedError,
  "cluster/log/disk-space#NoSpaceError": codedError,
  "cluster/log/file-lock#FileLockError": codedError,
  "cluster/maintenance/data-directory#DirectoryTakenError": codedError,
  "cluster/maintenance/forced-recovery#ForcedRecoveryError": codedError,
  "cluster/node/member-connections#SharedLogMembersError": codedError,
  "cluster/node/start-node#MembersMissingError": codedError,
  "cluster/state-machine/service-calls#{TooManyCallsError, UnknownServiceError}": codedError,
  "host/application-folder#{NotCompiledError, UnknownApplicationError}": codedError,
  "host/data-owner#OtherApplicationError": codedError,
  "host/founders#OtherMembersError": codedError,
  "host/generated-messages#StaleMessagesError": codedError,
  "host/links#NoLinkError": codedError,
  "host/local-ports#{AlreadyRunningError, PortTakenError}": codedError,
  "partitions/local-partitions#PartitionEndedError": codedError,
  "partitions/partition-links#UnknownLinkError": codedError,

  // Functions that their modules no longer export.
  "domain/ticketing/seating/seat-names#plainSeatName": unexported(
    "domain/ticketing/legacy/old-seating",
    "(name: string) => string",
  ),
  "gateway/csv#csvLines": unexported(
    "gateway/http/csv",
    "(columns: readonly string[], rows: readonly Readonly<Record<string, unknown>>[]) => string",
  ),
  "gateway/documented-channels#channelsText": unexported(
    DOCUMENTATION,
    `(catalog: ${CATALOG}, service: string) => string`,
  ),
  "gateway/documented-channels#eventSchemas": unexported(
    DOCUMENTATION,
    `(catalog: ${CATALOG}) => Readonly<Record<string, object>>`,
  ),
  "gateway/documented-forms#withOtherForms": unexported(
    DOCUMENTATION,
    '(route: import("fastify").FastifySchema, entry: <<gateway/catalog#RequestEntry>>, forms: <<gateway/http/field-forms#FieldForms>>) => import("fastify").FastifySchema',
  ),
  "gateway/open-files#openFilesMax": unexported("gateway/limits", "() => number"),
  "host/history/member-proof#isMemberProof": unexported(
    "host/history/rows/member-proof",
    "(secret: Uint8Array, proof: unknown, nowMs: number) => boolean",
  ),
  "binance/caller-counts#CallerCounts": unexported(
    "binance/requests/usage",
    "new (lengthMs: number) => { add(caller: string, nowMs: number): number }",
  ),
  "binance/commission#rateOf": unexported("binance/account/account", "(ppm: number) => string"),
  "binance/commission#ratesOf": unexported(
    "binance/account/account",
    "(makerPpm: number, takerPpm: number) => object",
  ),
  "cli/commands/log-copy-commands#addLogCopyCommands": "cli/commands/log/move-commands",
  "cli/commands/upgrade-commands#upgradeText": value(
    '(report) => <<cli/commands/cluster/upgrade-commands#!upgradeText>>(report, "npx lockstep")',
    "(report: <<cluster/client/admin-messages#VersionReport>>) => string",
  ),
  "cli/stages#stagesOfLeader": unexported(
    "cli/commands/cluster/status-commands",
    `(cluster: ${NAMED_CLUSTER}, seconds: number | undefined) => Promise<${STAGES}>`,
  ),
  "cli/stages#stagesText": unexported(
    "cli/commands/cluster/status-commands",
    `(stages: ${STAGES}) => string`,
  ),
  "cluster/log/file-lock#lockFile": unexported(
    "cluster/log/disk/directory-lock",
    "(descriptor: number) => Promise<boolean>",
  ),
  "partitions/partition-routes#partitionRoutes": unexported(
    "partitions/partition-gateway",
    "(partitions: readonly <<gateway/cluster-port#ClusterPort>>[], secrets: <<gateway/access/secret-box#SecretBox>>, plugins: readonly <<gateway/gateway-plugin#GatewayPlugin>>[]) => <<gateway/gateway-plugin#GatewayPlugin>>",
  ),

  // Functions, classes and types that present ones have replaced.
  "domain/contract/json/json#FieldForm": type(FIELD_FORM),
  "domain/contract/json/json#fieldForm": value(
    "(...terms) => { const form = <<domain/contract/wire/json/json#fieldForm>>(...terms); return { ...form, toText: (value) => JSON.stringify(form.toJson(value)) }; }",
    `(contract: ${CONTRACT}, path: string, field: <<domain/contract/contract#FieldDefinition>>) => ${FIELD_FORM}`,
  ),
  "domain/contract/codec/range-checks#RangeChecks": () => {
    const checks = "{ hold: <<domain/contract/wire/codec/range-checks#RangeCheck>> }";
    const made =
      "class { constructor(all) { this.hold = <<domain/contract/wire/codec/range-checks#rangeCheck>>(all); } }";
    return {
      type: checks,
      value: [made, `new (all: readonly <<domain/contract/wire/codec/validator#FieldCheck>>[]) => ${checks}`],
    };
  },
  "domain/contract/generator/json-types#generateJsonTypes": value(
    '(contract) => `${<<domain/contract/generator/json-types#!typeLines>>(contract).join("\\n")}\\n`',
    `(contract: ${CONTRACT}) => string`,
  ),
  "domain/ticketing/{catalogue-state, claims-state, each-entity, ticketing-copy, ticketing-snapshot}#*":
    ofStateParts,
  "domain/ticketing/{after-sale/after-sale-state, fairness/fairness-state, series/series-desk, shows/show-state}#*":
    ofStateParts,
  "cluster/client-protocol/frame#{Challenge, Hello}": ({ name }) => ({
    type: `Parameters<typeof ${FRAMES}.${name}.encode>[0]`,
  }),
  "cluster/client-protocol/frame-codec#encodeAnswer": frameEncoder(
    "Answer",
    "requestId: number, text: string",
  ),
  "cluster/client-protocol/frame-codec#encodeError": frameEncoder("Error", "code: number, text: string"),
  "cluster/client-protocol/frame-codec#encodeHalted": frameEncoder(
    "Halted",
    "position: number, text: string",
  ),
  "cluster/client-protocol/frame-codec#encodeKeepAlive": frameEncoder("KeepAlive", "sessionId: number"),
  "cluster/client-protocol/frame-codec#encodeRequest": frameEncoder(
    "Request",
    "requestId: number, text: string",
  ),
  "cluster/client-protocol/frame-codec#encodeUnsubscribe": frameEncoder(
    "Unsubscribe",
    "subscriptionId: number",
  ),
  "cluster/client-protocol/frame-codec#encodePlace": value(
    `(type, subscriptionId, place) => ${FRAMES}[type === <<cluster/client-protocol/frame#FrameType>>.Resync ? "Resync" : "CaughtUp"].encode({ ...place, subscriptionId })`,
    "(type: number, subscriptionId: number, place: Readonly<{ position: number; step: number }>) => Uint8Array",
  ),
  "cluster/client-protocol/frame-codec#decodeNumberAndText": value(
    `(...at) => { const read = ${FRAMES}.Answer.decode(...at); return read && { number: read.requestId, text: read.text }; }`,
    "(view: DataView, offset: number, length: number) => { number: number; text: string } | undefined",
  ),
  "cluster/client-protocol/frame-codec#*": ({ name }) => {
    const [, verb, frame] =
      /^(encode|decode)(Challenge|Error|Hello|NotLeader|Refused|Subscribe|Welcome)$/.exec(name) ?? [];
    return frame === undefined
      ? undefined
      : { value: [`${FRAMES}.${frame}.${verb}`, `typeof ${FRAMES}.${frame}.${verb}`] };
  },
  "cluster/client-protocol/pending-queries#QueryOutcome": "domain/contract/cluster-port#Outcome",
  "cluster/history/projection#HistoryProjection": "#Projection",
  "cluster/history/projection#ProjectionRows": "#History",
  "cluster/history/projection#RowTable": "#Table",
  "cluster/history/projection#WrittenMessage": type("Readonly<{ view: DataView; length: number }>"),
  "cluster/members/membership-plans#MembershipWish": "#MembershipRequest",
  "cluster/remote-services/link-messages#{LinkOpened, OpenLink}": systemMessage,
  "cluster/state-machine/system-messages#{SessionClosed, SessionOpened}": systemMessage,
  "cluster/snapshots/snapshot-offer#encodeOffer": value(
    "(offer) => <<domain/contract/wire/codec/layout#encode>>(<<cluster/snapshots/transfer/snapshot-offer#snapshotOffer>>, offer)",
    "(offer: <<cluster/snapshots/transfer/snapshot-offer#SnapshotOffer>>) => Uint8Array",
  ),
  "cluster/state-machine/replay#versionActivatedFrom": value(
    "(log, fromIndex) => Math.max(0, ...<<cluster/state-machine/replay#versionsActivatedFrom>>(log, fromIndex).values())",
    "(log: <<cluster/state-machine/replay#ReplayLog>>, fromIndex: number) => number",
  ),
  "cli/credentials#Credentials": "gateway/client/requests/credentials",
  "exchange/traders/unless-refused": "host/features/demo/bots",

  "binance/rest-routes": "binance/binance-plugin",
  "binance/streams/ticker-streams#averagePriceStream": "binance/streams/market-streams",
  "binance/streams/ticker-streams#partialDepthStream": "binance/streams/book-streams",
  "binance/streams/event-streams#bookTickerStream": "binance/streams/book-streams",
  "exchange/traders/opening": ["trading/demo/traders", "theatre/demo/theatregoers"],

  // What only programs for earlier releases use.
  "fix/markets/book-changes": "deprecated/fix/book-changes",
  "binance/usage-headers": "deprecated/binance/usage-headers",
  "binance/streams/depth-stream": "deprecated/binance/depth-stream",
  "binance/account-events#readEvent": "deprecated/binance/account-events",
  "binance/streams/ticker-streams#{allTickersStream, miniTickerBody, tickerBody, windowTickerStream}":
    "deprecated/binance/ticker-streams",
  "cli/{gateway-client, gateway-error, markets, refusal}": "deprecated/cli/*",
  "cli/node-data/{noted-answers, replay-comparison}": "deprecated/cli/comparisons",
  "host/tools/dev/changed-answers#{Answer, changeOf}": "host/tools/changes/answer-changes",
  "host/tools/dev/with-dates": "host/tools/changes/with-dates",
  "cli/application-machine#machineOf": "deprecated/cli/replay",
  "cli/node-data/break-point#stoppingCore": "deprecated/cli/replay",
  "cli/credentials#authenticationHeaders": "deprecated/cli/requests",
  "cli/gateway-probe#isAlive": "deprecated/cli/requests",
  "cli/request-fields#checked": "deprecated/cli/requests",
  "cluster/log/file-log": "deprecated/cluster/file-log",
  "cluster/node/{member-node, served-node}": "deprecated/cluster/*",
  "cluster/node/node-parts#NodeParts": "deprecated/cluster/node-parts",
  "cluster/client-protocol/ingress#IngressNode": "deprecated/cluster/types",
  "cluster/raft/options#{ReadMode, RemovalMode}": "deprecated/cluster/types",
  "cluster/raft/raft-log#{AppendKind, StableResult}": "deprecated/cluster/types",
  "domain/ticketing/office/refusal": "deprecated/ticketing/refusal",
  "domain/ticketing/office/refusal#Refusal": "domain/contract/rejection#Rejection",
  "exchange/{decimal-forms, moments}": "deprecated/exchange/*",
  "exchange/reference-data#known": "deprecated/exchange/reference-data",
  "exchange/javascript-core/{core-scripts, numbers, records, runtime}": "deprecated/javascript-core/*",
  "fix/orders/order-requests#{checkAge, isStale}": "deprecated/fix/orders",
  "fix/orders/reported-order#orderFields": "deprecated/fix/orders",
  "host/features/jetstream/import-log#{importLog, KeptBesideLog}": "deprecated/host/import-log",
  "host/features/jetstream/node-directory#{OtherLogError, checkNoOtherLog, markDirectory}":
    "host/features/jetstream/log-mark",
  "host/node/local-cluster/compile-cache": "deprecated/host/compile-cache",
  "test-kit/models/{book-matching, book-orders}": "deprecated/book-model/*",
  "test-kit/models/order-book-model#BookState": "deprecated/book-model/book-orders",
  "test-kit/simulator/raft/*": "deprecated/raft-simulator/*",
  "test-kit/simulator/world/simulated-snapshots#SnapshotCounts": "deprecated/cluster/types",

  // The exchange's rules, which take an `Order` and return their results.
  "domain/exchange/orders/order-flags": "domain/exchange/legacy/order-flags",
  "domain/exchange/orders/order-fields#rowNames": "domain/exchange/orders/order-record",
  "domain/exchange/orders/order-pool#SLOTS_MAX": "domain/exchange/orders/order-fields",
  "domain/exchange/markets/triggers#risesFor": "domain/exchange/markets/trigger-prices",
  "domain/exchange/trading/conditional-rules#isPrice": "domain/exchange/trading/order-rules",
  "domain/exchange/trading/conditional-rules#withoutFee": "domain/exchange/orders/fees",
  "domain/exchange/trading/order-rules#isResting": "domain/exchange/orders/order",
  "domain/exchange/trading/leg-placement#{ClientIds, LegIds}": "domain/exchange/orders/brackets",
  "domain/exchange/orders/order-conditions": wrapped("orders"),
  "domain/exchange/orders/fees#{chargeFee, isRoundedUp}": wrapped("orders"),
  "domain/exchange/orders/order-terms#{OrderTerms, TermName, termNames, termNames3}": wrapped("orders"),
  "domain/exchange/orders/order-pool#OrderPool": wrapped("orders"),
  "domain/exchange/orders/closed-records#ClosedRecords": wrapped("orders"),
  "domain/exchange/orders/orders#Orders": wrapped("orders"),
  "domain/exchange/trading/conditional-rules#{ConditionalRules, laterTriggerPriceOf, waitsIn}":
    wrapped("rules"),
  "domain/exchange/trading/market-sweep#MarketSweep": wrapped("rules"),
  "domain/exchange/trading/order-rules#{OrderRules, allowNotional, allowTime, refuse}": wrapped("rules"),
  "domain/exchange/trading/phase-rules#{allowChanges, allowInPhase}": wrapped("rules"),
  "domain/exchange/trading/order-rules#Refusals": wrapped("wrapping"),
  "domain/exchange/output/message-layout#LAYOUT": wrapped("output"),
  "domain/exchange/output/market-data#MarketData": wrapped("output"),
  "domain/exchange/output/order-answers#OrderAnswers": wrapped("output"),
  "domain/exchange/output/order-events#OrderEvents": wrapped("output"),
  "domain/exchange/output/order-fills#{FILL_BYTES, fillsOf, tellFills}": wrapped("output"),
  "domain/exchange/output/recent-trades#RecentTrades": wrapped("output"),
  "domain/exchange/markets/triggers#{Triggers, triggersOf, watchedPrice}": wrapped("triggers"),
  "domain/exchange/exchange-service#Exchange": wrapped("trading"),
  "domain/exchange/markets/auction-price#findAuctionPrice": wrapped("trading"),
  "domain/exchange/trading/bracket-legs#BracketLegs": wrapped("trading"),
  "domain/exchange/trading/leg-placement#LegPlacement": wrapped("trading"),
  "domain/exchange/trading/matching#{Matching, NOT_ENDED}": wrapped("trading"),
  "domain/exchange/trading/order-execution#OrderExecution": wrapped("trading"),
  "domain/exchange/trading/settlement#{MAKER_FEE, Settlement, TAKER_FEE}": wrapped("trading"),
  "domain/exchange/trading/trading#Trading": wrapped("trading"),
  "domain/exchange/commands/{further-hold, order-changes, waiting-changes}": wrapped("commands"),
  "domain/exchange/commands/bracket-orders#BracketOrders": wrapped("commands"),
  "domain/exchange/commands/inner-orders#InnerOrders": wrapped("commands"),
  "domain/exchange/commands/order-check#OrderCheck": wrapped("commands"),
  "domain/exchange/commands/order-entry#{OrderEntry, OrdersBehind}": wrapped("commands"),
  "domain/exchange/commands/order-links#OrderLinks": wrapped("commands"),
  "domain/exchange/exchange-queries#ExchangeQueries": wrapped("commands"),

  // Declarations and the determinism guard.
  "test-kit/machine/determinism-guard": "host/dev/determinism-guard",
  "domain/contract/declaration/from-the-beginning": "domain/contract/legacy/from-the-beginning",
  "domain/contract/declaration/numbers#{messageFieldsOf, replyNameOf}":
    "domain/contract/declaration/declared-messages",
  "domain/contract/declaration/rows#{Row, RowType}": "domain/contract/declaration/row-type",

  // The host and the contract language, in folders by design.
  "host/options/mail-server": "host/features/email/mail-server",
  "host/jetstream/log-metrics": "host/features/jetstream/log-hooks",
  "host/node-plugin#decorateWithoutNode": unexported(
    "partitions/partition-gateway",
    '(app: import("fastify").FastifyInstance, secrets: <<gateway/access/secret-box#SecretBox>>) => void',
  ),
  "host/node-plugin#nodePlugin": value(
    `(application, node, options, servers) => async (app) => {
      const setup = { application, options, directory: options.data + "/node-" + options.node, logger: app.log };
      const log = { addRoutes: () => app.register(<<host/jetstream/log-metrics#logMetrics>>(servers)) };
      const features = <<host/node-features#builtInFeaturesOf>>(application).map(({ name, start }) => (name === "jetstream" ? log : start(setup)));
      await <<host/node/node-plugin#nodePlugin>>(setup, node, await Promise.all(features))(app);
    }`,
    "(application: <<host/application#Application>>, node: <<cluster/node/start-node#RunningNode>>, options: <<host/options/options#NodeOptions>>, servers?: <<host/jetstream/log-servers#LogServers>>) => <<gateway/gateway-plugin#GatewayPlugin>>",
  ),
  "host/{application-folder, build, decoded-message, time-zone}": "host/node/*",
  "host/{cluster-metrics, cluster-routes, fast-ticks, node-addresses, node-plugin, start-error}":
    "host/node/*",
  "host/demo/{developer, start-page}": "host/node/*",
  "host/dev/determinism-guard": "host/node/determinism-guard",
  "host/options/*": "host/node/options/*",
  "host/node/options/options#parseOptions": "host/node/options/option-parser",
  "host/node/options/links#linkTargets": "host/node/link-targets",
  "host/files/*": "host/node/files/*",
  "host/versions/*": "host/node/versions/*",
  "host/gateways/*": "host/node/gateways/*",
  "host/local-cluster/*": "host/node/local-cluster/*",
  "host/sign-in/*": "host/features/sign-in/*",
  "host/features/sign-in/email-routes#Mailer": "host/ports/mailer#TextMailer",
  "host/email/*": "host/features/email/*",
  "host/features/email/mailer": "host/ports/mailer",
  "host/pages/*": "host/features/pages/*",
  "host/effects/*": "host/features/effects/*",
  "host/features/effects/effect-functions": "host/ports/effect-functions",
  "host/webhooks/*": "host/features/webhooks/*",
  "host/publish/*": "host/features/publish/*",
  "host/jetstream/*": "host/features/jetstream/*",
  "host/demo/*": "host/features/demo/*",
  "host/features/demo/demo-data": "host/ports/demo-data",
  "host/ports/demo-data#demoOf": "host/node/joined-demo",
  "host/dev/*": "host/tools/dev/*",
  "host/create/*": "host/tools/create/*",
  "host/nats-connection": "host/features/nats-connection",
  "host/time-machine/*": "host/history/time-machine/*",
  "domain/contract/codec/binding/*": "domain/contract/services/binding/*",
  "domain/contract/codec/*": "domain/contract/wire/codec/*",
  "domain/contract/schema/*": "domain/contract/wire/schema/*",
  "domain/contract/json/*": "domain/contract/wire/json/*",
  "domain/contract/declaration/*": "domain/contract/services/declaration/*",
  "domain/contract/state/*": "domain/contract/services/state/*",
};
