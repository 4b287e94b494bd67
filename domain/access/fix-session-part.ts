import { Role } from "../contract/context.ts";
import { ascii, bool, data, group, id, laterFields, u32, u53 } from "../contract/fields.ts";
import { FIX_SERIES, FIX_SESSIONS } from "./access-versions.ts";

const since = FIX_SESSIONS;

/** Accounts whose orders one session may report. A connection has 64 subscriptions, and an account takes two. */
export const FIX_ACCOUNTS_MAX = 30;

const clients = Role.Trader | Role.MarketMaker | Role.Operator | Role.Viewer;

/** Names a session among those of its principal. */
const session = {
  accountId: u32("account whose orders the session reports; of a group, the first one"),
  name: ascii(100, "CompIDs of both sides"),
};
const epoch = u32("number of times that the session was opened; only the last gateway may record");
const progress = {
  epoch,
  nextIncoming: u53("number of the client's first message that is not answered yet, from 1"),
  nextOutgoing: u53("first number that no message to the client has, from 1"),
};
const places = group(FIX_ACCOUNTS_MAX, "last reported event of each account", {
  accountId: u32("the account"),
  position: u53("position of the event"),
  step: u32("step of the event"),
});
const timeUs = u53("cluster time", "microseconds since 1970");
const report = {
  number: u53("number of the message; 0 after the numbers began anew"),
  orderId: id("order whose state the message reports; 0 for none"),
  isOpen: bool("true if the order is open after it"),
  bytes: data(2_048, "the message as it is sent; or, beginning with J, references to the events of several"),
};

/**
 * Part of the contract that keeps the sessions of FIX clients: sequence numbers, sent reports, and the place up to which
 * the events of each account were reported. Any gateway can continue a session.
 */
export const fixSessionPart = {
  commands: {
    OpenFixSession: {
      id: 201,
      since,
      doc: "Opens a FIX session for a gateway, and closes it for the one that had it before.",
      roles: clients,
      reply: "FixSessionState",
      fields: {
        ...session,
        isReset: bool("true if the numbers of both sides begin anew with 1"),
        ...laterFields(FIX_SERIES, {
          logonSeqNum: u53(
            "MsgSeqNum of the Logon; one that is too low is rejected, unless a new day begins",
          ),
          resetTimeUs: u53(
            "time of day at which the client resets its numbers",
            "microseconds after 00:00 UTC",
          ),
          isScheduled: bool(
            "true if the numbers begin anew at that time even if the client continues its own",
          ),
        }),
      },
    },
    RecordFixReports: {
      id: 202,
      since,
      doc: "Records messages before a gateway sends them to the client, and the progress of the session.",
      roles: clients,
      reply: "FixReportsRecorded",
      fields: {
        ...session,
        ...progress,
        places,
        reports: group(256, "messages, by number", report),
        ...laterFields(FIX_SERIES, {
          isLoggedOut: bool("true if the client has ended the connection by a Logout"),
        }),
      },
    },
  },

  queries: {
    FixReports: {
      id: 210,
      since,
      doc: "Lists recorded messages by number: the recent ones, and the last one of each open order.",
      reply: "FixReportList",
      fields: { ...session, skipCount: u32("number of messages to leave out, from the first one") },
    },
  },

  replies: {
    FixSessionState: {
      id: 220,
      since,
      doc: "The session is open.",
      fields: {
        ...progress,
        timeUs,
        places,
        ...laterFields(FIX_SERIES, {
          series: u53(
            "random number that changes when the numbers begin anew; 0 if they began before version 4",
          ),
          lostUs: u53(
            "time at which the log may have forgotten an earlier series; 0 if not",
            "microseconds since 1970",
          ),
          beganUs: u53("time from which the numbers count as those of a day", "microseconds since 1970"),
        }),
      },
    },
    FixReportsRecorded: {
      id: 221,
      since,
      doc: "The messages are recorded.",
      fields: {
        epoch,
        timeUs,
        ...laterFields(FIX_SERIES, {
          keptBytes: u53("size of the recent entries that the session has now", "bytes"),
        }),
      },
    },
    FixReportList: {
      id: 222,
      since,
      doc: "Recorded messages of a session.",
      fields: {
        isLast: bool("true if there are no messages after these"),
        reports: group(1_000, "messages, by number", report),
      },
    },
  },

  channels: {
    // Only the session's gateway knows its series, and the events hold nothing else.
    fixSessions: { doc: "Takeovers of a FIX session.", key: "series" },
  },
  events: {
    FixSessionReopened: {
      id: 230,
      since: FIX_SERIES,
      doc: "A FIX session was opened again. The gateway that had it ends its connection.",
      channel: "fixSessions",
      fields: { series: u53("series that the session had until now"), epoch },
    },
  },

  rejections: {
    FixSeqNumTooLow: { code: 142, doc: "The Logon's MsgSeqNum is too low[; expected {value}]." },
    UnknownFixSession: { code: 140, doc: "The principal has no such FIX session." },
    FixSessionTaken: {
      code: 141,
      doc: "Another connection has taken over the FIX session.",
      valueDoc: "the number of times that it was opened",
    },
  },
} as const;
