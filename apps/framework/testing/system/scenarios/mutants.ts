import type { SystemMutant } from "../scenario.ts";

/** Faults that the framework once had. */
export const FRAMEWORK_MUTANTS: readonly SystemMutant[] = [
  {
    name: "a log that applies the retry of a numbered command again",
    scenario: "clients",
    foundBy: 11,
    invariant: "exactly once",
    edits: [
      {
        module: "/state-machine/exactly-once.js",
        from: "if (isSame)",
        to: "if (true) return void machine.dispatch(view, message, length); if (false)",
      },
    ],
  },
  {
    name: "a log that lets a command overtake its predecessor",
    scenario: "clients",
    foundBy: 11,
    invariant: "commands take effect in the order of their calls",
    edits: [{ module: "/state-machine/exactly-once.js", from: "after > acknowledged &&", to: "false &&" }],
  },
  {
    name: "a client that takes the refusal of a repeat for the outcome",
    scenario: "clients",
    foundBy: 12,
    invariant: "what is refused is never applied",
    edits: [
      {
        module: "/requests/requests-in-flight.js",
        from: "isUnknown = request.isInDoubt",
        to: "isUnknown = false",
      },
    ],
  },
  {
    name: "an HTTP client that takes the refusal of a repeat for the outcome",
    scenario: "clients",
    foundBy: 5,
    invariant: "what is refused is never applied",
    edits: [{ module: "/requests/http-client.js", from: "leavesDoubt(reason.code)", to: "false" }],
  },
  {
    name: "a gateway that resumes a channel without authorising the subscriber",
    scenario: "secrets",
    invariant: "a principal receives only what it may ask for",
    edits: [
      {
        module: "/websocket/channel-subscription.js",
        from: "channel.key === undefined && channel.image === undefined",
        to: "channel.key === undefined && (channel.image === undefined || options.from !== undefined)",
      },
    ],
  },
  {
    name: "a gateway that sends events while the subscriber's key is in doubt",
    scenario: "secrets",
    foundBy: 46,
    invariant: "a principal receives only what it may ask for",
    edits: [{ module: "/access/key-watches.js", from: "this.#confirmedCount < this.newsCount", to: "false" }],
  },
  {
    name: "a ledger that keeps every deposit's reference for life",
    scenario: "tables",
    invariant: "steady use fills no table",
    edits: [{ module: "/funding/deposit-references.js", from: "|| this.isOldAt(this.first, nowUs)", to: "" }],
  },
  {
    name: "a cluster that keeps every revoked key for life",
    scenario: "tables",
    invariant: "steady use fills no table",
    edits: [{ module: "/access/api-keys.js", from: "this.revokedCount === 0", to: "true" }],
  },
];
