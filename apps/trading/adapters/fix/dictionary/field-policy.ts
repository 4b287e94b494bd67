// An order must not trade as if one of its conditions were absent. So a field of an order message is rejected unless
// `messages.ts` says that the gateway reads it, or a list here says why it is safe to accept.
import type { FixMessage } from "../codec/message.ts";
import { Tag } from "./fields.ts";
import { messages } from "./messages.ts";
import { headerTags, isGroup, knownFields, nameOf, type Shape, shapes, trailerTags } from "./shapes.ts";
import { MsgType } from "./values.ts";

/** What the gateway does with a field. A list has the only values that it accepts. */
export type FieldPolicy = "obeyed" | "informational" | "rejected" | readonly string[];

const words = (text: string): readonly string[] => text.trim().split(/\s+/);

/** Fields that ask nothing of the exchange, by topic. The counter of a group stands for its members too. */
export const INFORMATIONAL_FIELDS: Readonly<
  Record<
    "References" | "Parties and compliance" | "Instrument" | "Handling" | "Reference prices",
    readonly string[]
  >
> = {
  References:
    words(`SecondaryClOrdID ClOrdLinkID QuoteReqID QuoteRespID BidID ClientBidID TransactTime TradeDate
    TradeOriginationDate Text EncodedTextLen EncodedText`),
  "Parties and compliance": words(`NoPartyIDs AcctIDSource AccountType OrderCapacity CustOrderCapacity
    OrderRestrictions ComplianceID SolicitedFlag ClearingFeeIndicator MoneyLaunderingStatus RegistID Designation`),
  // Not those that tell a derivative from its underlying, such as StrikePrice: the two may share a Symbol.
  Instrument: words(`SecurityID SecurityIDSource NoSecurityAltID Product CFICode SecurityType SecuritySubType
    SecurityExchange SecurityDesc EncodedSecurityDescLen EncodedSecurityDesc Issuer EncodedIssuerLen EncodedIssuer
    IssueDate CountryOfIssue StateOrProvinceOfIssue LocaleOfIssue CreditRating InstrRegistry`),
  // Order systems send these for the brokers and hubs on the way.
  Handling: words("HandlInst ExDestination BidType QuoteResponseLevel"),
  "Reference prices": words("PrevClosePx MktBidPx MktOfferPx MidPx"),
};

/** Values that ask for what the exchange does anyway, or only permit something. ExecInst 6 and a are read. */
export const ACCEPTED_VALUES: Readonly<Record<string, readonly string[]>> = {
  // Not held, work, held, OK to cross, do not increase or reduce, reinstate after a failure or halt, non-negotiable,
  // display, trade along.
  ExecInst: words("6 a 1 2 5 B E F H J N U X"),
  MinQty: ["0"],
  MinBidSize: ["0"],
  MinOfferSize: ["0"],
  QtyType: ["0"], // Units
  PriceType: ["2"], // Per unit
  PegMoveType: ["0"], // Floating
  PegOffsetType: ["0"], // Price
  PegScope: ["1"], // Local
  PositionEffect: ["O"], // To close would mean reduce-only.
  CashMargin: ["1"], // Cash
  SettlType: ["0", "1"], // Regular, cash
  ProcessCode: ["0"], // Regular
  BookingType: ["0"], // Regular
  BookingUnit: ["0"], // Each execution
  DayBookingInst: ["0"], // Automatic
  GTBookingInst: ["0"], // On the day of execution
  LocateReqd: ["N"],
  ForexReq: ["N"],
  ListExecInstType: ["1"], // Immediate
  LastFragment: ["Y"],
  QuoteType: ["1"], // Tradeable
};

const informational: ReadonlySet<string> = new Set(Object.values(INFORMATIONAL_FIELDS).flat());

/** Policies that differ in one message. */
const EXCEPTIONS: Readonly<Record<string, Readonly<Record<string, FieldPolicy>>>> = {
  [MsgType.OrderCancelRequest]: { OrderQty: "informational", OrigOrdModTime: "rejected" },
  [MsgType.OrderCancelReplaceRequest]: { ListID: "informational", CashOrderQty: "rejected" },
  [MsgType.Quote]: { OrdType: ["2"] },
};

/** Policies by tag, including the members of groups, for each message type that changes orders. */
export const fieldPolicies: ReadonlyMap<string, ReadonlyMap<number, FieldPolicy>> = new Map(
  [
    MsgType.NewOrderSingle,
    MsgType.NewOrderList,
    MsgType.OrderCancelRequest,
    MsgType.OrderCancelReplaceRequest,
    MsgType.ListCancelRequest,
    MsgType.OrderMassCancelRequest,
    MsgType.Quote,
  ].map((type) => [type, policiesOf(type)]),
);

/** By message type and tag: 1 if any value passes. */
const unrestricted: ReadonlyMap<string, Uint8Array> = new Map(
  Array.from(fieldPolicies, ([type, policies]) => {
    const flags = new Uint8Array(knownFields.length);
    const hops = [...headerTags].flatMap((tag) => [...(shapes.get(type)!.groups.get(tag)?.tags ?? [])]);
    for (const tag of [...headerTags, ...hops, ...trailerTags]) flags[tag] = 1;
    for (const [tag, policy] of policies) {
      if (policy === "obeyed" || policy === "informational") flags[tag] = 1;
    }
    return [type, flags];
  }),
);

/**
 * Finds the first instruction that the exchange would not obey. Hot path: one array read for an ordinary field.
 *
 * @param message valid by the dictionary, and of a type in `fieldPolicies`
 * @returns the text of the rejection
 */
export function unsupportedIn({ type, tags, values }: FixMessage): string | undefined {
  const flags = unrestricted.get(type)!;
  for (let at = 0; at < tags.length; at++) {
    const tag = tags[at]!;
    if (flags[tag] === 1) continue;
    const policy = fieldPolicies.get(type)!.get(tag);
    if (typeof policy === "object" && policy.includes(values[at]!)) continue;
    const text = rejectionOf(tag, values[at]!, policy);
    if (text !== undefined) return text;
  }
  return undefined;
}

function rejectionOf(tag: number, value: string, policy: FieldPolicy | undefined): string | undefined {
  const { name, type } = knownFields[tag]!;
  if (type === "NUMINGROUP" && Number(value) === 0) return undefined;
  if (typeof policy !== "object") return `${name} (${tag}) is not supported`;
  const given = type === "QTY" ? [String(Number(value))] : value.split(" ");
  const other = given.find((each) => !policy.includes(each));
  if (other === undefined) return undefined;
  return `${name} (${tag}) is not supported with the value ${other}, only with ${policy.join(", ")}`;
}

function policiesOf(type: string): Map<number, FieldPolicy> {
  const shape = shapes.get(type)!;
  const read = new Set(
    messages[shape.name]!.members.flatMap((member) =>
      isGroup(member) ? [member.count, ...member.entry] : [member],
    ).map((member) => Tag[nameOf(member)]),
  );
  const policyOf = (tag: number): FieldPolicy => {
    const { name } = knownFields[tag]!;
    const listed =
      EXCEPTIONS[type]?.[name] ?? (informational.has(name) ? "informational" : ACCEPTED_VALUES[name]);
    if (listed !== undefined) return listed;
    if (read.has(tag)) return "obeyed";
    // The rest of a cancel describes an order that its id has named. A rejection would leave that order trading.
    return type === MsgType.OrderCancelRequest ? "informational" : "rejected";
  };
  const policies = new Map<number, FieldPolicy>();
  const add = ({ tags, groups }: Shape, inherited?: FieldPolicy): void => {
    for (const tag of tags) {
      if (headerTags.has(tag) || trailerTags.has(tag)) continue;
      const policy = inherited ?? policyOf(tag);
      policies.set(tag, policy);
      if (groups.has(tag)) add(groups.get(tag)!, policy === "obeyed" ? undefined : policy);
    }
  };
  add(shape);
  return policies;
}
