import {
  type CommandDefinition,
  type FieldDefinition,
  rejectedMessage,
} from "@lockstep/domain/contract/contract";
import { type FastJsonReader, Words } from "@lockstep/domain/contract/wire/json/fast-json-reader";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { MessageProtocol, Protocol, Rejection } from "@lockstep/domain/contract/protocol";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import { rejectionSentence } from "@lockstep/domain/contract/errors/rejection-sentence";
import type { Layouts } from "./client/binary/layouts.ts";
import { layoutsOf } from "./websocket/message-layouts.ts";
import { clusterRejections } from "./requests/cluster-rejections.ts";
import { type ProblemWriter, problemWriter } from "./requests/embedded-rejections.ts";
import { fieldReader, isValueOf } from "./http/field-reader.ts";
import { exampleOf } from "./documentation/example.ts";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { parametersToJson } from "./http/parameters.ts";
import type { OfferedProtocol } from "./offered-protocol.ts";
import { Problem, problemBody, type ProblemBody } from "./problem.ts";

/** Prefix of every route that is derived from a contract. */
export const API_PREFIX = "/v1";

/** Command or query of some service, ready to be served. */
export interface RequestEntry {
  readonly kind: "command" | "query";
  /** Name such as `exchange`. */
  readonly service: string;
  /** Name such as `place-order`. */
  readonly name: string;
  /** Path such as `/v1/exchange/place-order`. */
  readonly url: string;
  readonly doc: string;
  /** True if the answer comes from the rows that nodes keep, not from a service. */
  readonly isOfHistory: boolean;
  /** Fields of the contract. */
  readonly fields: Readonly<Record<string, FieldDefinition>>;
  /** JSON Schema of its JSON form. */
  readonly schema: Readonly<Record<string, unknown>>;
  /** Example of its fields, to try the request with. */
  readonly example: Readonly<Record<string, unknown>>;
  /** Possible replies, rejections not included. */
  readonly replies: readonly MessageProtocol[];
  /** Describes its bytes and those of its replies, for clients without the contract. */
  layouts(): Layouts;
  /** Returns the command to send when a client that has sent this one is gone; it takes the fields of the reply. */
  whenGone(): RequestEntry | undefined;
  /**
   * @returns the SBE message, valid until the next call of any entry
   * @throws ContractError naming the field
   */
  encode(json: unknown): Uint8Array;
  /** Encodes like `encode`, on the fast path for JSON. @returns `undefined` if the request needs `encode` */
  encodeUsual(json: FastJsonReader): Uint8Array | undefined;
  /** Reads the request's SBE message as JSON. */
  decode(message: Uint8Array): Readonly<Record<string, unknown>>;
  /** Finds a rejection of its contract by a label such as `INSUFFICIENT_FUNDS`. */
  rejection(label: string): Rejection | undefined;
  /** Encodes the request from text: the parameters of a URL, or a channel's key. */
  encodeParameters(parameters: Readonly<Record<string, unknown>>): Uint8Array;
}

export interface ChannelEntry {
  /** Path such as `exchange.book`. */
  readonly path: string;
  readonly schemaId: number;
  readonly doc: string;
  /** Field of its events whose value a subscription names; `undefined` when the channel is one stream. */
  readonly key: string | undefined;
  /** Returns true if an event can have this key. */
  accepts(key: string): boolean;
  readonly image: RequestEntry | undefined;
  readonly events: readonly MessageProtocol[];
  readonly isPrivate: boolean;
  /** Field of its events and snapshot that counts the events. */
  readonly sequence: string | undefined;
  /** Fields that identify the object whose earlier event an event replaces; `undefined` when each event is needed. */
  readonly identity: readonly string[] | undefined;
}

export interface EventEntry {
  readonly name: string;
  readonly channel: ChannelEntry;
  readonly templateId: number;
  /** Reads the value of the channel's key, as JSON would show it; empty for a channel without one. */
  readKey(view: DataView, offset: number): string;
  toJson(view: DataView, offset: number): Readonly<Record<string, unknown>>;
}

/** Answer of the cluster, in the form of JSON. */
export type Answer<Body = Readonly<Record<string, unknown>>> =
  | {
      readonly kind: "reply";
      readonly name: string;
      readonly body: Body;
      /** Members of the body that explain a rejection, such as `bidProblem`; absent if it has none. */
      readonly problemMembers?: readonly string[];
    }
  | { readonly kind: "rejection"; readonly problem: ProblemBody };

/** Contracts of a gateway, by the names and numbers that requests and messages carry. */
export class Catalog {
  readonly requests: readonly RequestEntry[];
  readonly services: readonly { readonly name: string; readonly doc: string }[];
  readonly channelPaths: readonly string[];
  /** Commands by the bytes of their paths. */
  readonly commandWords: Words<RequestEntry>;
  readonly #protocols = new Map<number, Protocol>();
  readonly #replyNames = new Map<MessageProtocol, string>();
  /** Only for the replies that can hold a rejection. */
  readonly #problemWriters = new Map<MessageProtocol, ProblemWriter>();
  /** Commands by path, such as `exchange.place-order`. */
  readonly #commands = new Map<string, RequestEntry>();
  readonly #queries = new Map<string, RequestEntry>();
  /** Commands by schema id x 65,536 + template id. */
  readonly #commandsByType = new Map<number, RequestEntry>();
  readonly #channels = new Map<string, ChannelEntry>();
  /** Events by schema id x 65,536 + template id. */
  readonly #events = new Map<number, EventEntry>();
  readonly #buffer = new MessageBuffer(1024);

  constructor(protocols: readonly Protocol[]) {
    const requests: RequestEntry[] = [];
    this.requests = requests;
    for (const protocol of protocols) {
      const { schemaId, name } = protocol.contract;
      const other = this.#protocols.get(schemaId);
      if (other !== undefined) {
        throw new RangeError(`${name} and ${other.contract.name} both have schema id ${schemaId}`);
      }
      this.#protocols.set(schemaId, protocol);
      this.#addReplies(protocol);
      this.#addRequests(protocol, requests);
      this.#addChannels(protocol);
    }
    // A service and its history have one name: the service comes first.
    const names = protocols.map(({ contract }) => contract.name);
    this.services = protocols
      .filter(({ contract }, at) => names.indexOf(contract.name) === at)
      .map(({ contract }) => ({ name: contract.name, doc: contract.doc }));
    this.channelPaths = [...this.#channels.keys()];
    this.commandWords = new Words(this.#commands);
  }

  /**
   * @param path path such as `exchange.place-order`, as in WebSocket messages
   * @throws Problem when there is no such request
   */
  request(kind: "command" | "query", path: unknown): RequestEntry {
    const entries = kind === "command" ? this.#commands : this.#queries;
    const entry = entries.get(path as string); // A value that is not text is not found.
    if (entry !== undefined) return entry;
    const shown = typeof path === "string" ? JSON.stringify(path.slice(0, 100)) : "what is not text";
    const [other] = entries.keys();
    const hint = other === undefined ? "there is none at all" : `one is named like ${other}`;
    throw new Problem("UNKNOWN_TYPE", `There is no ${kind} ${shown}; ${hint}. Nothing was applied.`);
  }

  channel(path: string): ChannelEntry | undefined {
    return this.#channels.get(path);
  }

  /** Finds the protocol of a service by its name. */
  protocol(service: string): Protocol | undefined {
    return [...this.#protocols.values()].find(({ contract }) => contract.name === service);
  }

  /** Returns the command that begins at the offset, if another one is to be sent when its client is gone. */
  watchedCommandAt(view: DataView, offset: number): RequestEntry | undefined {
    const entry = this.commandAt(view, offset);
    return entry?.whenGone() && entry;
  }

  /** Returns the command that begins at the offset; `undefined` when no contract here has it. */
  commandAt(view: DataView, offset: number): RequestEntry | undefined {
    return this.#commandsByType.get(
      view.getUint16(offset + 4, true) * TEMPLATES + view.getUint16(offset + 2, true),
    );
  }

  /** Returns the event that begins at the offset; `undefined` when no contract here has it. */
  eventAt(view: DataView, offset: number): EventEntry | undefined {
    return this.#events.get(view.getUint16(offset + 4, true) * TEMPLATES + view.getUint16(offset + 2, true));
  }

  /**
   * Checks foreign bytes in full.
   *
   * @throws Problem unless they are one well-formed command (or query) of a contract
   */
  check(kind: "command" | "query", view: DataView, offset: number, length: number): void {
    if (length < HEADER_BYTES) {
      throw invalidMessage(`it has ${length} bytes, fewer than a message header's ${HEADER_BYTES}`);
    }
    const schemaId = view.getUint16(offset + 4, true);
    const protocol = this.#protocols.get(schemaId);
    if (protocol === undefined) {
      throw invalidMessage(`schema ${schemaId} is none of ${[...this.#protocols.keys()].join(", ")}`);
    }
    const message = protocol.at(view, offset);
    if (message?.kind !== kind) {
      const templateId = view.getUint16(offset + 2, true);
      throw invalidMessage(`template ${templateId} is not a ${kind} of ${protocol.contract.name}`);
    }
    const reason = message.validate(view, offset, length);
    if (reason !== undefined) throw invalidMessage(reason);
  }

  /** @throws Problem when the cluster sends a message of no contract here */
  answer(bytes: Uint8Array): Answer {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    const schemaId = view.getUint16(4, true);
    if (schemaId === SYSTEM_SCHEMA_ID) return { kind: "rejection", problem: clusterProblem(view) };
    const protocol = this.#protocols.get(schemaId);
    const message = protocol?.at(view, 0);
    if (protocol === undefined || message === undefined) {
      const templateId = view.getUint16(2, true);
      throw new Problem(
        "INTERNAL",
        `The cluster answered with template ${templateId} of schema ${schemaId}, which this gateway does not know.`,
      );
    }
    if (message.kind === "rejection") {
      return { kind: "rejection", problem: rejectionProblem(protocol, message.toJson(view, 0)) };
    }
    const name = this.#replyNames.get(message) ?? "";
    const body = message.toJsonCompiled(view, 0);
    const problemMembers =
      typeof body === "object" ? this.#problemWriters.get(message)?.(body as never) : undefined;
    return problemMembers?.length
      ? { kind: "reply", name, body, problemMembers }
      : { kind: "reply", name, body };
  }

  /** True if an answer is a service's reply, and no rejection. It is not decoded. */
  isReply(bytes: Uint8Array): boolean {
    const [templateId, schemaId] = [bytes[2] + 256 * bytes[3], bytes[4] + 256 * bytes[5]];
    return schemaId !== SYSTEM_SCHEMA_ID && templateId !== rejectedMessage.id;
  }

  /** Makes the JSON Schema of the answers to the request; if there are several, each has its name in it. */
  replySchema(entry: RequestEntry): Readonly<Record<string, unknown>> {
    if (entry.replies.length === 1) return entry.replies[0].jsonSchema;
    return { oneOf: entry.replies.map(({ name, jsonSchema }) => taggedSchema(kebab(name), jsonSchema)) };
  }

  /** Lists the rejections of a service and of its history. */
  rejections(service: string): readonly Rejection[] {
    const all = [...this.#protocols.values()]
      .filter(({ contract }) => contract.name === service)
      .flatMap(rejectionsOf);
    return all.filter((each) => all.find(({ label }) => label === each.label) === each);
  }

  /** Returns the code by which clients know a rejection, such as `INSUFFICIENT_FUNDS`. */
  rejectionLabel(schemaId: number, code: number): string {
    if (schemaId === SYSTEM_SCHEMA_ID) return clusterRejections[code]?.label ?? `CLUSTER_REJECTION_${code}`;
    return this.#protocols.get(schemaId)?.rejection(code)?.label ?? `REJECTION_${code}`;
  }

  #addReplies(protocol: Protocol): void {
    for (const message of protocol.messages) {
      this.#replyNames.set(message, kebab(message.name));
      if (message.kind !== "reply") continue;
      const write = problemWriter(message.definition.fields, (body) => rejectionProblem(protocol, body));
      if (write !== undefined) this.#problemWriters.set(message, write);
    }
  }

  #addRequests(protocol: OfferedProtocol, requests: RequestEntry[]): void {
    const { contract } = protocol;
    const rejections = new Map(rejectionsOf(protocol).map((each) => [each.label, each]));
    for (const message of protocol.messages) {
      if (message.kind !== "command" && message.kind !== "query") continue;
      const definition = (message.kind === "command" ? contract.commands : contract.queries)[message.name];
      const replyNames = typeof definition.reply === "string" ? [definition.reply] : definition.reply;
      const name = kebab(message.name);
      const encode = (json: unknown): Uint8Array => {
        message.fromJson(json, this.#buffer);
        return this.#buffer.message();
      };
      const { example, whenGone } = definition as Partial<CommandDefinition>;
      let layouts: Layouts | undefined;
      const entry: RequestEntry = {
        kind: message.kind,
        service: contract.name,
        name,
        url: `${API_PREFIX}/${contract.name}/${name}`,
        doc: definition.doc,
        isOfHistory: protocol.isOfHistory === true,
        fields: definition.fields,
        get schema() {
          return message.jsonSchema;
        },
        get example() {
          return example ?? exampleOf(message.jsonSchema);
        },
        replies: replyNames.flatMap((reply) => protocol.named(reply) ?? []),
        encode,
        encodeUsual: (json) =>
          message.fromUsualJson(json, this.#buffer) ? this.#buffer.message() : undefined,
        decode: (bytes) => message.toJson(new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength), 0),
        rejection: (label) => rejections.get(label),
        encodeParameters: (parameters) => encode(parametersToJson(message.jsonSchema, parameters)),
        layouts: () => (layouts ??= layoutsOf(contract, message, entry.replies)),
        whenGone: () =>
          whenGone === undefined ? undefined : this.request("command", `${contract.name}.${kebab(whenGone)}`),
      };
      if (message.kind === "command") {
        this.#commandsByType.set(contract.schemaId * TEMPLATES + message.templateId, entry);
      }
      if (protocol.withheld?.has(message.name)) continue;
      requests.push(entry);
      (message.kind === "command" ? this.#commands : this.#queries).set(`${contract.name}.${name}`, entry);
    }
  }

  #addChannels(protocol: OfferedProtocol): void {
    const { contract } = protocol;
    for (const [name, { doc, key, image, private: isPrivate = false, sequence, replaces }] of Object.entries(
      contract.channels,
    )) {
      const path = `${contract.name}.${kebab(name)}`;
      if (isPrivate && image === undefined && key !== OWNER_KEY) {
        throw new RangeError(
          `channel ${path} is private: it needs a snapshot query (image), whose service decides who may see it, or the key ${OWNER_KEY}`,
        );
      }
      const events = protocol.messages.filter(
        (message) => message.kind === "event" && contract.events[message.name].channel === name,
      );
      const channel: ChannelEntry = {
        path,
        accepts: (text) => key === undefined || events.length === 0 || isValueOf(events[0], key, text),
        schemaId: contract.schemaId,
        doc,
        key,
        image: image === undefined ? undefined : this.request("query", `${contract.name}.${kebab(image)}`),
        events,
        isPrivate,
        sequence,
        identity: replaces,
      };
      if (!protocol.withheld?.has(name)) this.#channels.set(path, channel);
      this.#addEvents(protocol, channel, events);
    }
  }

  #addEvents({ contract }: Protocol, channel: ChannelEntry, events: readonly MessageProtocol[]): void {
    for (const event of events) {
      this.#events.set(contract.schemaId * TEMPLATES + event.templateId, {
        name: kebab(event.name),
        channel,
        templateId: event.templateId,
        readKey: channel.key === undefined ? () => "" : fieldReader(contract, event, channel.key),
        toJson: (view, offset) => event.toJsonCompiled(view, offset),
      });
    }
  }
}

/**
 * Adds the member `reply` to a schema, which names the reply where a request has several: no field can have that name.
 */
function taggedSchema(
  name: string,
  schema: Readonly<Record<string, unknown>>,
): Readonly<Record<string, unknown>> {
  const { properties, required } = schema as { properties: object; required: readonly string[] };
  return {
    ...schema,
    properties: { reply: { const: name }, ...properties },
    required: ["reply", ...required],
  };
}

/** Key of private channels that is a principal's id itself. */
const OWNER_KEY = "principalId";
const TEMPLATES = 65_536;
const HEADER_BYTES = 8;

function invalidMessage(reason: string): Problem {
  return new Problem("INVALID_MESSAGE", `The message is refused: ${reason}. Nothing was applied.`);
}

/**
 * Derives the HTTP status from the rejection's name, so that a contract need not know HTTP: `Forbidden` and `Not…Owner`
 * 403, `Unknown…` for a thing 404, `…Taken` 409, everything else 422.
 */
export function statusOf(name: string): number {
  if (name === "Forbidden" || /^Not.*Owner$/.test(name)) return 403;
  if (name.startsWith("Unknown")) return 404;
  return name.endsWith("Taken") ? 409 : 422;
}

function rejectionsOf(protocol: OfferedProtocol): Rejection[] {
  return Object.values(protocol.contract.rejections)
    .flatMap(({ code }) => protocol.rejection(code) ?? [])
    .filter(({ name }) => !protocol.withheld?.has(name));
}

function rejectionProblem(protocol: Protocol, body: Readonly<Record<string, unknown>>): ProblemBody {
  const rejection = protocol.rejection(body.code as number);
  const members = body.value === undefined ? {} : { value: body.value };
  if (rejection === undefined) {
    return problemBody(
      `REJECTION_${String(body.code)}`,
      422,
      REJECTED_TITLE,
      "A newer version of the service rejected it with a code that this gateway does not know.",
      members,
    );
  }
  return problemBody(
    rejection.label,
    statusOf(rejection.name),
    REJECTED_TITLE,
    rejectionSentence(rejection.doc, body.value as number | undefined),
    members,
  );
}

function clusterProblem(view: DataView): ProblemBody {
  const code = view.getUint16(HEADER_BYTES, true);
  const value = view.getUint32(HEADER_BYTES + 8, true) + view.getInt32(HEADER_BYTES + 12, true) * 2 ** 32;
  const members = value === ABSENT ? {} : { value };
  const { label, status, detail } = clusterRejections[code] ?? {
    label: `CLUSTER_REJECTION_${code}`,
    status: 503,
    detail: "The cluster rejected it with a code that this gateway does not know.",
  };
  return problemBody(
    label,
    status,
    "The cluster refused the request",
    rejectionSentence(detail, members.value),
    members,
  );
}

const REJECTED_TITLE = "The service refused the request";
/** -2^63: a rejection without a value. */
const ABSENT = -9_223_372_036_854_775_808;
