import { DEFAULT_NAME } from "../brand.ts";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { API_PREFIX, type Catalog, type ChannelEntry, type RequestEntry } from "../catalog.ts";
import type { Feed, FeedChannel, JsonSchema, MessageShape } from "../feed/feed.ts";
import { exampleOf } from "./schema-example.ts";

/** JSON Schemas of a request, as the OpenAPI document has them. */
export interface RequestSchemas {
  readonly body: JsonSchema;
  readonly reply: JsonSchema;
}

export interface AsyncApiSources {
  readonly title?: string;
  readonly version: string;
  readonly catalog: Catalog;
  readonly feed: Feed;
  readonly problem: JsonSchema;
  schemasOf(entry: RequestEntry): RequestSchemas;
}

interface Message {
  readonly summary: string;
  readonly payload: JsonSchema;
  /** By default one is derived from the payload. */
  readonly example?: unknown;
}

type Messages = Readonly<Record<string, Message>>;

/** Messages that belong together. An operation's action is the gateway's, so it receives what clients send. */
interface Operation {
  readonly name: string;
  readonly action: "receive" | "send";
  readonly summary: string;
  readonly messages: Messages;
  readonly replies?: Messages;
}

/**
 * Makes the AsyncAPI 3.0 document of the JSON WebSocket, from the contracts and the feed's channels.
 *
 * @param service leaves out the requests and events of the other services, which are too many for some tools
 */
export async function asyncApiDocument(sources: AsyncApiSources, service?: string): Promise<object> {
  const { title = DEFAULT_NAME, version, catalog, feed, problem } = sources;
  const requests = catalog.requests.filter((entry) => service === undefined || entry.service === service);
  const paths = catalog.channelPaths.filter(
    (path) => service === undefined || path.startsWith(`${service}.`),
  );
  const failures = failureMessages(problem);
  const operations = [
    ...connectionOperations(failures),
    ...(await feed.channels()).flatMap((channel) =>
      feedOperations(channel, feed.isPublic(channel.name), failures),
    ),
    ...requestOperations(requests, sources, failures),
    ...eventOperations(
      paths.map((path) => catalog.channel(path)!),
      failures,
    ),
  ];
  const channel = { $ref: "#/channels/ws" };
  const references = (messages: Messages): object[] =>
    Object.keys(messages).map((name) => ({ $ref: `#/channels/ws/messages/${name}` }));
  const messages = Object.assign(
    {},
    ...operations.flatMap((each) => [each.messages, each.replies]),
  ) as Messages;
  return {
    asyncapi: "3.0.0",
    info: { title, version, description: DESCRIPTION },
    defaultContentType: "application/json",
    servers: {
      node: server("ws", "A node, such as the one that serves this document."),
      secure: server("wss", "The same over TLS."),
    },
    channels: {
      ws: {
        address: `${API_PREFIX}/ws`,
        messages: Object.fromEntries(
          Object.entries(messages).map(([name, message]) => [name, named(name, message)]),
        ),
      },
    },
    operations: Object.fromEntries(
      operations.map(({ name, action, summary, messages: own, replies }) => [
        name,
        {
          action,
          summary,
          channel,
          messages: references(own),
          reply: replies && { channel, messages: references(replies) },
        },
      ]),
    ),
  };
}

function server(protocol: string, description: string): object {
  const host = { description: "host and port", default: "127.0.0.1:8080" };
  return { host: "{host}", protocol, description, variables: { host } };
}

function named(name: string, { summary, payload, example = exampleOf(payload) }: Message): object {
  return { name, summary, payload, examples: [{ payload: example }] };
}

const DESCRIPTION =
  "The WebSocket of the node that serves this document. Each text frame is one JSON message. A request has an `id`, which its " +
  "answer repeats. Ignore message types, events and members that you do not know: later versions add some. Close codes: 1001, the " +
  "node is stopping; 4001, after a redirect; 4002, no login within 5 s, or the key has changed; 4003, the client has not read for 10 s.";

const ID: JsonSchema = { type: ["integer", "string"], maxLength: 64, description: "chosen by the client" };
const text = (description: string): JsonSchema => ({ type: "string", description });
const integer = (description: string): JsonSchema => ({ type: "integer", description });
const flag = (description: string): JsonSchema => ({ type: "boolean", description });
const POSITION = integer("position in the log");

function object(properties: MessageShape["properties"], optional: readonly string[] = []): JsonSchema {
  return {
    type: "object",
    properties,
    required: Object.keys(properties).filter((name) => !optional.includes(name)),
  };
}

/** Describes a message of the gateway. */
function typed(type: string, { doc, properties, optional }: MessageShape): Message {
  return { summary: doc, payload: object({ type: { const: type }, ...properties }, optional) };
}

/** Describes a request whose one member beside the id names its kind. */
function request(summary: string, member: string, schema: JsonSchema): Message {
  return { summary, payload: object({ id: ID, [member]: schema }) };
}

function failureMessages(problem: JsonSchema): Readonly<Record<"error" | "rejection" | "redirect", Message>> {
  const ofStream = {
    symbol: { type: "string" },
    accountId: { type: "integer" },
    interval: text("of candles"),
    key: { type: ["string", "integer"] },
  };
  return {
    error: typed("error", {
      doc: "A request has failed. With `channel`, that subscription has ended. A status above 500 may pass: retry, perhaps on another node.",
      properties: {
        id: { ...ID, type: ["integer", "string", "null"] },
        channel: { type: "string" },
        ...ofStream,
        error: problem,
      },
      optional: ["channel", ...Object.keys(ofStream)],
    }),
    rejection: typed("rejection", {
      doc: "The service has rejected the request, and nothing has changed.",
      properties: { id: ID, position: POSITION, rejection: problem },
    }),
    redirect: typed("redirect", {
      doc: "A command without `forward` has reached a follower, and was not applied. The connection closes.",
      properties: { id: ID, url: text("the leader's WebSocket") },
    }),
  };
}

function connectionOperations({ error }: Messages): Operation[] {
  const login = object(
    {
      key: text("id of an API key, or a development key"),
      timestamp: text("milliseconds since 1970, within 5 s of the node's clock"),
      signature: text(
        'hex HMAC-SHA256 of timestamp + "\\nGET\\n/v1/ws\\n\\n", keyed with the text of the secret',
      ),
    },
    ["timestamp", "signature"],
  );
  const session = object(
    {
      name: text("16 to 255 random characters"),
      acknowledged: integer("last sequence that you will not resend"),
    },
    ["acknowledged"],
  );
  const answer = (type: string, doc: string): Message => typed(type, { doc, properties: { id: ID } });
  const abilities = {
    hasSessions: flag("true if the cluster has sessions"),
    keepsOrder: flag("true if a session's commands keep their order through retries"),
  };
  const loggedIn = typed("loggedIn", {
    doc: "The key is accepted.",
    properties: {
      id: ID,
      principalId: text("owner of the key"),
      logId: text("changes with a restore"),
      takesBatches: flag("true if a frame may have an array of requests"),
      ...abilities,
    },
    optional: ["logId", ...Object.keys(abilities)],
  });
  const stream = object(
    {
      channel: { type: "string" },
      symbol: { type: "string" },
      accountId: { type: "integer" },
      interval: text("of candles"),
      cursor: text("newest cursor to resume from"),
    },
    ["symbol", "accountId", "interval", "cursor"],
  );
  const heartbeat = typed("heartbeat", {
    doc: "Sent every second. Reconnect, to another node if you can, when none comes, or when `leaderId` stays 0.",
    properties: {
      position: POSITION,
      timeUs: integer("cluster time, in microseconds since 1970"),
      leaderId: integer("0 while the node knows no leader, and its data may be stale"),
      streams: { type: "array", items: stream, description: "subscriptions to the feed" },
      channels: {
        type: "array",
        items: { type: "object" },
        description: "subscriptions to the contracts' channels",
      },
      ...abilities,
    },
    optional: ["streams", ...Object.keys(abilities)],
  });
  const serverShutdown = typed("serverShutdown", {
    doc: "The node is stopping. Connect to another one.",
    properties: { detail: { type: "string" } },
  });
  return [
    {
      name: "login",
      action: "receive",
      summary:
        "Log in, unless the upgrade had a key in its headers. Wait for the answer before other requests.",
      messages: { login: request("Logs in.", "login", login) },
      replies: { loggedIn, error },
    },
    {
      name: "session",
      action: "receive",
      summary:
        "Name a session, so that commands with a `sequence` are applied once however often they are sent.",
      messages: { session: request("Names a session.", "session", session) },
      replies: { sessionNamed: answer("session", "The session is named."), error },
    },
    {
      name: "ping",
      action: "receive",
      summary: "Check the connection.",
      messages: { ping: request("Asks for a pong.", "ping", { const: true }) },
      replies: { pong: answer("pong", "Answers a ping.") },
    },
    {
      name: "status",
      action: "send",
      summary: "The state of the node.",
      messages: { heartbeat, serverShutdown },
    },
  ];
}

function feedOperations(channel: FeedChannel, isPublic: boolean, { error }: Messages): Operation[] {
  const { name, doc, subject, options = {}, resumes } = channel;
  const isBySymbol = subject === "symbols";
  const ofChannel = { channel: { const: name } };
  const subjects = isBySymbol
    ? { symbols: { type: "array", items: { type: "string" }, minItems: 1, examples: [["BTC-USD"]] } }
    : { accountId: { type: "integer" } };
  const optionSchemas = Object.entries(options).map(
    ([option, { doc: description, values, default: defaultValue }]) =>
      [option, { description, enum: values, default: defaultValue }] as const,
  );
  const selecting = Object.fromEntries(optionSchemas.filter(([option]) => options[option].selectsStream));
  const cursor = text("the last cursor that you have");
  const from = isBySymbol
    ? { oneOf: [cursor, { type: "object", additionalProperties: cursor, description: "by symbol" }] }
    : cursor;
  const further = { ...Object.fromEntries(optionSchemas), ...(resumes && { from }) };
  const confirmation = (type: string): Messages => ({
    [`${name}.${type}`]: typed(type, {
      doc: "Confirms the request for all of its streams.",
      properties: { id: ID, ...ofChannel, ...subjects, ...selecting },
    }),
    error,
  });
  const address = {
    ...ofChannel,
    ...(isBySymbol ? { symbol: { type: "string", examples: ["BTC-USD"] } } : subjects),
    ...selecting,
  };
  const messages = Object.entries(channel.messages()).map(([type, shape]) => [
    `${name}.${type}`,
    typed(type, { ...shape, properties: { ...address, ...shape.properties } }),
  ]);
  const change = (verb: string, summary: string, members: MessageShape["properties"]): Operation => ({
    name: `${name}.${verb}`,
    action: "receive",
    summary,
    messages: {
      [`${name}.${verb}`]: request(
        summary,
        verb,
        object({ ...ofChannel, ...subjects, ...members }, Object.keys(members)),
      ),
    },
    replies: confirmation(`${verb}d`),
  });
  return [
    change(
      "subscribe",
      `Subscribe to ${name}${isPublic ? "; it needs no key" : ""}. A second request replaces the first.`,
      further,
    ),
    change("unsubscribe", `Unsubscribe from ${name}.`, selecting),
    ...(messages.length === 0
      ? []
      : [{ name, action: "send", summary: doc, messages: Object.fromEntries(messages) } as const]),
  ];
}

/** A reply does not name its request, and no message may match two definitions. So requests share the replies of one name. */
function requestOperations(
  requests: readonly RequestEntry[],
  sources: AsyncApiSources,
  failures: Messages,
): Operation[] {
  const described = requests.map((entry) => ({
    entry,
    names: entry.replies.map(({ name }) => kebab(name)),
    ...sources.schemasOf(entry),
  }));
  const replyNamed = (name: string): Message => {
    const schemas = described.filter(({ names }) => names.includes(name)).map(({ reply }) => reply);
    const distinct = [...new Map(schemas.map((schema) => [JSON.stringify(schema), schema])).values()];
    const reply = distinct.length === 1 ? distinct[0] : { anyOf: distinct };
    const properties = { id: ID, position: POSITION, name: { const: name }, reply };
    return typed("reply", { doc: `Answers a request with ${name}.`, properties });
  };
  const replies = new Map(
    Array.from(new Set(described.flatMap(({ names }) => names)), (name) => [name, replyNamed(name)]),
  );
  const { redirect, ...always } = failures;
  return described.map(({ entry, names, body }) => {
    const { kind, service, doc } = entry;
    const path = `${service}.${entry.name}`;
    const options = kind === "command" ? COMMAND_OPTIONS : QUERY_OPTIONS;
    const payload = object({ id: ID, [kind]: { const: path }, body, ...options }, [
      "body",
      ...Object.keys(options),
    ]);
    return {
      name: `${kind}.${path}`,
      action: "receive",
      summary: doc,
      messages: {
        [`${kind}.${path}`]: { summary: doc, payload, example: { id: 1, [kind]: path, body: entry.example } },
      },
      replies: {
        ...Object.fromEntries(names.map((name) => [`reply.${name}`, replies.get(name)!])),
        ...always,
        ...(kind === "command" && { redirect }),
      },
    };
  });
}

const COMMAND_OPTIONS = {
  forward: flag("true: a follower passes the command on to the leader, and does not redirect"),
  idempotencyKey: text(
    "a retry with the same key within ten minutes is applied once, and gets the first answer",
  ),
  sequence: integer("number of the command in the connection's session"),
};
const QUERY_OPTIONS = {
  consistency: { enum: ["linearizable", "local"], default: "linearizable" },
  minPosition: integer("position that the state must have reached"),
};

/** Describes the contracts' own channels, whose events are as the log has them. */
function eventOperations(channels: readonly ChannelEntry[], { error }: Messages): Operation[] {
  if (channels.length === 0) return [];
  const stream = {
    channel: { enum: channels.map(({ path }) => path) },
    key: { type: ["string", "integer"] },
  };
  const options = {
    from: text("`place` of the last event that you have"),
    logId: text("from `subscribed`"),
    intervalMs: integer("sends events together, as `events`"),
  };
  const answer = (type: string): Message =>
    typed(type, { doc: "Confirms the request.", properties: { id: ID, ...stream } });
  const change = (verb: string, members: MessageShape["properties"]): Operation => {
    const summary = `Send ${verb} for a channel of a contract.`;
    const schema = object({ ...stream, ...members }, ["key", ...Object.keys(members)]);
    return {
      name: verb,
      action: "receive",
      summary,
      messages: { [verb]: request(summary, verb, schema) },
      replies: { [`${verb}d`]: answer(`${verb}d`), error },
    };
  };
  const events = typed("events", {
    doc: "Several events, for a slow reader or with `intervalMs`. Each has the members of an `event` message.",
    properties: { ...stream, events: { type: "array", items: { type: "object" } } },
  });
  const resync = typed("resync", {
    doc: "Events are missing: drop your state. An image follows if the channel has one.",
    properties: {
      ...stream,
      missed: object({ after: { type: "string" }, upTo: { type: "string" } }),
      detail: { type: "string" },
    },
    optional: ["missed"],
  });
  const ofChannel = ({ path, doc, key, image, events: all }: ChannelEntry): Operation => {
    const address = { channel: { const: path }, key: text(key ?? "empty") };
    const each = all.map((event) => [
      `${path}.${kebab(event.name)}`,
      typed("event", {
        doc: event.definition.doc,
        properties: {
          ...address,
          event: { const: kebab(event.name) },
          place: text("cursor"),
          timeUs: integer("cluster time"),
          more: flag("true if the state is complete only with a later event"),
          body: event.jsonSchema,
        },
        optional: ["more", "timeUs"],
      }),
    ]);
    const snapshot =
      image &&
      typed("image", {
        doc: image.doc,
        properties: { ...address, position: POSITION, image: image.replies[0].jsonSchema },
      });
    return {
      name: path,
      action: "send",
      summary: doc,
      messages: {
        ...(snapshot && { [`${path}.image`]: snapshot }),
        ...Object.fromEntries(each),
        events,
        resync,
      },
    };
  };
  return [change("subscribe", options), change("unsubscribe", {}), ...channels.map(ofChannel)];
}
