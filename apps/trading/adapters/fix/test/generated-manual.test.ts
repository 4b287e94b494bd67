import { test } from "vitest";
import { expectGenerated, grouped, table } from "../../../../../docs/test/generated-blocks.ts";
import { constantIn } from "../../../../../docs/test/source-facts.ts";
import { isGroup, nameOf } from "../dictionary/dictionary.ts";
import { ACCEPTED_VALUES, INFORMATIONAL_FIELDS } from "../dictionary/field-policy.ts";
import { Tag } from "../dictionary/fields.ts";
import { type Member, messages } from "../dictionary/messages.ts";
import { knownFields } from "../dictionary/shapes.ts";

/** Formats a field as the manual does: `Symbol* 55`. */
function shown(member: Member): string {
  if (isGroup(member)) return `${shown(member.count)} (${member.entry.map(shown).join(", ")})`;
  return `${member.replace("!", "*")} ${Tag[nameOf(member)]}`;
}

const tagged = (name: string): string => `${name} ${knownFields.findIndex((field) => field?.name === name)}`;

test("the reference lists the fields of each message", () => {
  const rows = Object.entries(messages).flatMap(([name, { type, isAdmin, members }]) =>
    isAdmin === true ? [] : [[`${name} (${type})`, members.map(shown).join(", ")]],
  );
  expectGenerated("reference/exchange-reference", "fix-messages", table(["Message", "Fields"], rows));
});

test("it lists the informational fields, and the accepted values", () => {
  const rows = Object.entries(INFORMATIONAL_FIELDS).map(([topic, names]) => [
    topic,
    names.map(tagged).join(", "),
  ]);
  const accepted = Object.entries(ACCEPTED_VALUES).map(
    ([name, values]) => `${tagged(name)} (${values.join(" ")})`,
  );
  const paragraphs = [
    table(["Topic", "Informational fields"], rows),
    `These fields take only the values in brackets, of which only \`ExecInst\` 6 and a have an effect:\n${accepted.join(", ")}.`,
  ];
  expectGenerated("reference/exchange-reference", "fix-other-fields", paragraphs.join("\n\n"));
});

test("the manual has the gateway's limits", () => {
  expectGenerated(
    "reference/limits",
    "fix-limits",
    table(
      ["Limit", "Maximum", "When exceeded"],
      [
        [
          "Bytes before the Logon has succeeded",
          grouped(constantIn("apps/trading/adapters/fix/session/connection.ts", "ANONYMOUS_BYTES_MAX")),
          "The client is disconnected",
        ],
        [
          "Message, bytes",
          grouped(constantIn("apps/trading/adapters/fix/codec/frame-reader.ts", "BODY_BYTES_MAX")),
          "It is skipped",
        ],
        [
          "Messages queued after a sequence gap, bytes",
          grouped(constantIn("apps/trading/adapters/fix/session/session-rules.ts", "EARLY_BYTES_MAX")),
          "The client resends the rest",
        ],
        [
          "Requests in flight per session",
          grouped(constantIn("apps/trading/adapters/fix/session/fix-session.ts", "UNANSWERED_MAX")),
          "The gateway stops reading",
        ],
        [
          "Unread output, bytes",
          grouped(constantIn("apps/trading/adapters/fix/session/connection.ts", "UNREAD_BYTES_MAX")),
          "The client is disconnected",
        ],
        [
          "Market subscriptions per session",
          grouped(constantIn("apps/trading/adapters/fix/markets/market-requests.ts", "FEEDS_MAX")),
          "",
        ],
        [
          "Status subscriptions per session",
          grouped(constantIn("apps/trading/adapters/fix/markets/market-requests.ts", "STATUSES_MAX")),
          "The status is 20 (unknown)",
        ],
        [
          "Accounts per drop copy",
          grouped(constantIn("domain/access/fix-session-part.ts", "FIX_ACCOUNTS_MAX")),
          "",
        ],
        [
          "Messages awaiting a TestRequest's answer",
          grouped(constantIn("apps/trading/adapters/fix/session/outbox.ts", "WAITING_MAX")),
          "The client is logged out",
        ],
        [
          "Sessions stored in the cluster",
          grouped(constantIn("domain/access/fix-sessions.ts", "sessionsMax")),
          "The principal with the most loses its oldest",
        ],
        [
          "Resendable history per session, bytes",
          grouped(constantIn("domain/access/fix-sessions.ts", "RECENT_BYTES_MAX")),
          "The oldest reports become gap fills",
        ],
        [
          "Stored reports in the cluster, bytes",
          grouped(constantIn("domain/access/fix-sessions.ts", "bytesMax")),
          "The longest histories are shortened; then the principal with the most loses a session",
        ],
      ],
    ),
  );
});
