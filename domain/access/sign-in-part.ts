import { Role } from "../contract/context.ts";
import {
  ascii,
  bool,
  data,
  enumeration,
  enumOf,
  group,
  laterFields,
  setOf,
  u32,
  u53,
} from "../contract/fields.ts";
import { SIGN_INS, SIGN_UPS } from "./access-versions.ts";
import { signInText } from "./personal-texts.ts";

const since = SIGN_INS;

const principalId = u32("the principal; 0 if the identity is linked to none");
const kind = enumOf("IdentityKind", "kind of the identity");
const identity = signInText(
  500,
  "the email address; the id of the passkey; or the provider's issuer, a space and its subject",
);
const label = signInText(100, "label for the identity, such as the name of a phone; may be empty");
const publicKey = data(1_024, "public key of a passkey, in COSE format; empty for other kinds");
const sessionId = ascii(
  64,
  "name of the session; the sign-in proof contains it, so each proof starts only one session",
);

const people =
  Role.Trader | Role.MarketMaker | Role.Operator | Role.Viewer | Role.Clerk | Role.Usher | Role.Organiser;

/** Part of the contract by which people sign in. Programs use API keys. */
export const signInPart = {
  enums: {
    IdentityKind: enumeration("u8", {
      Mail: [1, "an email address, verified by a code sent to it"],
      Passkey: [2, "a passkey on a person's device"],
      Provider: [3, "an account at the organisation's OpenID Connect provider"],
    }),
  },

  commands: {
    LinkIdentity: {
      id: 6,
      since,
      doc: "Lets the owner of an email address, a passkey or a provider's account sign in as a principal.",
      example: { principalId: 7, kind: "mail", identity: "ann@example.org" },
      roles: Role.Operator | Role.Gateway,
      grantsAccess: true,
      reply: "IdentityStored",
      fields: { principalId: u32("the principal"), kind, identity, label, publicKey },
    },
    SignUp: {
      id: 13,
      since: SIGN_UPS,
      doc: "Adds a trader for a visitor whose identity a gateway has verified. A tenth of the principals is kept for operators to add.",
      roles: Role.Gateway,
      reply: "PrincipalStored",
      fields: { kind, name: signInText(100, "display name"), identity, label, publicKey },
    },
    UnlinkIdentity: {
      id: 7,
      since,
      doc: "Removes an identity. Sessions that began with it lose the principal's roles at once. Operators may remove any, others their own.",
      roles: people,
      reply: "IdentityStored",
      fields: { kind, identity },
    },
    BeginBrowserSession: {
      id: 8,
      since,
      doc: "Starts a browser session for a user whose identity a gateway has verified.",
      roles: Role.Gateway,
      reply: "BrowserSessionDetails",
      fields: { kind, lifetimeS: u32("time until the session ends", "seconds"), sessionId, identity },
    },
    EndBrowserSession: {
      id: 9,
      since,
      doc: "Ends a session when its user signs out.",
      roles: Role.Gateway,
      reducesRisk: true,
      reply: "BrowserSessionsEnded",
      fields: { isEverywhere: bool("true to end all sessions of the same person"), sessionId },
    },
    EndBrowserSessions: {
      id: 10,
      since,
      doc: "Ends all sessions of a principal at once, such as when a laptop was stolen.",
      roles: Role.Operator,
      reducesRisk: true,
      reply: "BrowserSessionsEnded",
      fields: { principalId: u32("the principal") },
    },
  },

  queries: {
    Identity: {
      id: 25,
      since,
      doc: "Returns an identity and its principal.",
      roles: Role.Gateway | Role.Operator,
      reply: "IdentityDetails",
      fields: { kind, identity },
    },
    Identities: {
      id: 26,
      since,
      doc: "Lists the identities of a principal, oldest first. Operators may ask for any principal, others for themselves.",
      reply: "IdentityList",
      fields: { principalId: u32("the principal") },
    },
    BrowserSession: {
      id: 27,
      since,
      doc: "Returns an active session with its principal's current roles.",
      roles: Role.Gateway,
      reply: "BrowserSessionDetails",
      fields: { sessionId },
    },
  },

  replies: {
    IdentityStored: { id: 43, since, doc: "The identity is linked or removed.", fields: { principalId } },
    BrowserSessionsEnded: {
      id: 44,
      since,
      doc: "The sessions are ended.",
      fields: { sessionCount: u32("sessions that this command ended") },
    },
    IdentityDetails: {
      id: 64,
      since,
      doc: "An identity.",
      fields: { principalId, kind, identity, label, publicKey },
    },
    IdentityList: {
      id: 65,
      since,
      doc: "Identities of a principal, oldest first.",
      fields: { principalId, identities: group(50, "the identities", { kind, identity, label }) },
    },
    BrowserSessionDetails: {
      id: 66,
      since,
      doc: "A browser session.",
      fields: {
        principalId,
        roles: setOf("Roles", "the actions that the principal may take; none for a disabled one"),
        kind,
        endsAt: u53("time at which the session ends", "microseconds since 1970"),
        identity,
        name: signInText(100, "name of the principal; empty without one"),
        ...laterFields(SIGN_UPS, { beganAtUs: u53("time of the sign-in", "microseconds since 1970") }),
      },
    },
  },

  events: {
    IdentityChanged: {
      id: 82,
      since,
      doc: "An identity was linked or removed. Gateways look up their sessions again.",
      channel: "access",
      fields: { principalId },
    },
    BrowserSessionEnded: {
      id: 83,
      since,
      doc: "A session ended, or all of one person. Gateways drop their copies.",
      channel: "access",
      fields: { principalId, sessionId: ascii(64, "the session; empty for all of one person") },
    },
  },

  rejections: {
    UnknownIdentity: { code: 114, doc: "This sign-in method is not registered." },
    IdentityTaken: {
      code: 115,
      doc: "This email address or sign-in method already belongs to another user.",
      valueDoc: "that principal",
    },
    IdentityInvalid: {
      code: 116,
      doc: "The identity is not valid for this sign-in method, or the passkey has no public key.",
    },
    TooManyIdentities: { code: 117, doc: "The limit of[ {value}] sign-in methods is reached." },
    UnknownBrowserSession: { code: 118, doc: "The session does not exist, or has ended. Sign in again." },
    ProofUsed: { code: 119, doc: "This sign-in link or proof was already used. Sign in again." },
    TooManyBrowserSessions: {
      code: 123,
      doc: "This user has too many browser sessions[ ({value})]. Sign out of one first.",
    },
  },
} as const;
