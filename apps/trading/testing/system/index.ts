import type { SystemSimulation } from "@lockstep/test-kit/system/scenario";
import { demoTraders } from "./demo.ts";
import { exchangeScenario } from "./exchange.ts";
import { marginScenario, predictionScenario } from "./extensions.ts";
import { feedScenario } from "./feed.ts";
import { listingsScenario } from "./listings.ts";
import { MIGRATION_MUTANTS, migrationsScenario } from "./migrations.ts";
import { orderHooks } from "./order-hooks.ts";
import { viewsScenario } from "./views.ts";

export const system: SystemSimulation = {
  scenarios: [
    exchangeScenario,
    viewsScenario,
    listingsScenario,
    feedScenario,
    predictionScenario,
    marginScenario,
    orderHooks,
    demoTraders,
    migrationsScenario,
  ],
  mutants: [
    {
      name: "a rejection that leaves an extension's transfer",
      scenario: "margin-lending",
      foundBy: 1,
      invariant: "money is conserved",
      edits: [{ module: "/extensions/acting-turn.js", from: "this.undos.pop()()", to: "this.undos.pop()" }],
    },
    {
      name: "a leader that frees a withdrawal when the bank refuses the repeat",
      scenario: "exchange",
      foundBy: 2,
      invariant: "our books equal the provider's",
      edits: [{ module: "/effects/effect-runner.js", from: "effect.reports > 0 || ", to: "" }],
    },
    {
      name: "a leader that does not reckon with attempts of the one before",
      scenario: "exchange",
      foundBy: 6,
      invariant: "our books equal the provider's",
      edits: [{ module: "/effects/effect-runner.js", from: " || effectId <= this.inheritedId", to: "" }],
    },
    {
      name: "a client that forgets cancel on disconnect when it reconnects",
      scenario: "exchange",
      invariant: "what a client set up survives a reconnect",
      edits: [{ module: "/requests/watches.js", from: "[...this.#stale]", to: "[]" }],
    },
    {
      name: "an account that misses its fees",
      scenario: "views",
      foundBy: 4,
      invariant: "a view equals a fresh query",
      edits: [{ module: "/balances/balance-watch.js", from: "!== this.#position", to: "< 0" }],
    },
    {
      name: "order events that lack the terms of icebergs and stops",
      scenario: "views",
      foundBy: 11,
      invariant: "a view equals a fresh query",
      edits: [{ module: "/output/order-events.js", from: "Object.assign(event, termsOf(order));", to: "" }],
    },
    {
      name: "a subscription that loses events if the connection ends before its first one",
      scenario: "views",
      foundBy: 11,
      invariant: "a view equals a fresh query",
      edits: [{ module: "/requests/subscription.js", from: 'this.#place ??= message["place"];', to: "" }],
    },
    {
      name: "a follower that ends a subscription to a new account",
      scenario: "listings",
      invariant: "every node knows what was created",
      edits: [{ module: "/websocket/channel-snapshot.js", from: "read !== LINEARIZABLE", to: "false" }],
    },
    {
      name: "a follower that calls the name of a new market unknown",
      scenario: "listings",
      invariant: "every node knows what was created",
      edits: [
        {
          module: "/notation/symbols/cached-list.js",
          from: 'source === "cluster"',
          to: "false",
        },
      ],
    },
    {
      name: "a follower that trusts its own state for a symbol",
      scenario: "listings",
      foundBy: 3,
      invariant: "every node knows what was created",
      edits: [
        {
          module: "/notation/symbols/current-query.js",
          from: 'isAtLeader ? "local" : wanted',
          to: '"local"',
        },
      ],
    },
    {
      name: "a feed that shows the book within a command",
      scenario: "feed",
      invariant: "a subscriber sees only states between two commands",
      edits: [{ module: "/events/event-stream.js", from: "hasMore !== true && ", to: "" }],
    },
    {
      name: "a feed that sends a snapshot for one update that met a full socket",
      scenario: "feed",
      invariant: "one update during a full socket costs no snapshot",
      edits: [
        {
          module: "/feed/broadcast.js",
          from: "member.due.length > DUE_MAX && member.dueBytes > this.#snapshotBytes",
          to: "member.due.length > 0 && !member.reader.isReady",
        },
      ],
    },
    {
      name: "a gateway that skips what a stalled or resuming reader has missed, without a word",
      scenario: "feed",
      invariant: "a subscriber gets each event once, or is told what it missed",
      edits: [
        {
          module: "/events/channel-reader.js",
          from: "this.#readBacklog((this.#backlog = this.#backlogAfter(this.#taken)))",
          to: "this.#taken = this.#hub.cursorOf(this.#channel)",
        },
      ],
    },
    {
      name: "a follower that calls a new key unknown",
      scenario: "views",
      foundBy: 11,
      invariant: "no assertion breaks",
      edits: [{ module: "/access/access-keys.js", from: "return ask(LINEARIZABLE);", to: "throw error;" }],
    },
    ...MIGRATION_MUTANTS,
  ],
};
