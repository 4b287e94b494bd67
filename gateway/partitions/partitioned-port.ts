import type { Fields as FieldDefinitions } from "@lockstep/domain/contract/contract";
import type { MessageProtocol, Protocol } from "@lockstep/domain/contract/protocol";
import type { ChannelEntry } from "../catalog.ts";
import {
  type AnswerListener,
  type Caller,
  type ClusterPort,
  type ClusterStatus,
  type EventListener,
  type EventCursor,
  Outcome,
  type QueryOptions,
  type SubmitOptions,
  type Subscription,
} from "../cluster-port.ts";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { Fields, Join, PartitionRules, Way } from "./partition-rules.ts";
import { PartitionChains } from "./partition-chains.ts";
import { SpreadRequest, type SpreadRequestOptions } from "./spread-request.ts";
import { inAll, inFirst, inNone } from "./ways.ts";

interface Route {
  readonly message: MessageProtocol;
  /** Carries the request out if no field places it. */
  readonly way: Way;
  readonly isOnlyInFirst: boolean;
}

const TEMPLATES = 65_536;

/** Presents several clusters as one: each request goes to the one that has its market, show or order. */
export class PartitionedPort implements ClusterPort {
  /** Paths of the requests that no rule covers. They are refused: no partition is the default. */
  readonly unrouted: string[] = [];
  readonly #partitions: readonly ClusterPort[];
  readonly #protocols: readonly Protocol[];
  readonly #chains = new PartitionChains();
  readonly #rules: PartitionRules;
  /** Routes by schema id x 65,536 + template id. */
  readonly #routes = new Map<number, Route>();

  /** @param partitions partitions; the first one has the state that is not divided */
  constructor(partitions: readonly ClusterPort[], protocols: readonly Protocol[], rules: PartitionRules) {
    this.#partitions = partitions;
    this.#protocols = protocols;
    this.#rules = rules;
    for (const { contract, messages } of protocols) {
      for (const message of messages.filter(({ kind }) => kind === "command" || kind === "query")) {
        const path = `${contract.name}.${kebab(message.name)}`;
        const isOnlyInFirst = rules.ways[path] === undefined && this.#isOnlyInFirst(path);
        const join = message.kind === "query" ? rules.joins[path] : undefined;
        // If a required id names no partition, it is invalid, and any partition says so.
        const isAnswered = isOnlyInFirst || this.#isPlaced(message.definition.fields);
        const ruled = rules.ways[path] ?? (join && inAll(join)) ?? (isAnswered ? inFirst : undefined);
        if (ruled === undefined) this.unrouted.push(path);
        const way = ruled ?? inNone(`${path} is not supported with partitions`);
        this.#routes.set(contract.schemaId * TEMPLATES + message.templateId, { message, way, isOnlyInFirst });
      }
    }
  }

  submit(
    caller: Caller,
    message: Uint8Array,
    options: SubmitOptions,
    listener: AnswerListener,
    tag: number,
  ): void {
    const { timeoutMs } = options;
    const forPort = this.#chains.split(options);
    const send = (bytes: Uint8Array): SpreadRequestOptions["send"] => {
      return (port, answered) => port.submit(caller, bytes, forPort(port), answered, 0);
    };
    const port = this.#portFor(message, { caller, timeoutMs, send }, listener, tag);
    port?.submit(caller, message, forPort(port), listener, tag);
  }

  query(
    caller: Caller,
    message: Uint8Array,
    { consistency, minPosition, timeoutMs }: QueryOptions,
    listener: AnswerListener,
    tag: number,
  ): void {
    // The position may be another partition's. A linearizable answer covers everything that was answered before, in any
    // partition.
    const options: QueryOptions = minPosition === undefined ? { consistency, timeoutMs } : { consistency: "linearizable", timeoutMs }; // prettier-ignore
    const send = (bytes: Uint8Array): SpreadRequestOptions["send"] => {
      return (port, answered) => port.query(caller, bytes, options, answered, 0);
    };
    const port = this.#portFor(message, { caller, timeoutMs, send }, listener, tag);
    port?.query(caller, message, options, listener, tag);
  }

  /**
   * Subscribes to the events of all partitions as they arrive, for the gateway's own caches: their places belong to
   * different logs.
   */
  subscribe(_from: EventCursor | undefined, listener: EventListener, schemaId?: number): Subscription {
    const all = this.#partitions.map((port) => port.subscribe(undefined, listener, schemaId));
    return { close: () => all.forEach((subscription) => subscription.close()) };
  }

  /** Returns a joint status. The port neither leads nor follows; it is ready when every partition has a leader. */
  status(): ClusterStatus {
    const all = this.#partitions.map((port) => port.status());
    const worst = all.find(({ leaderId, halted }) => leaderId === 0 || halted !== undefined) ?? all[0];
    const ingressLoad = Math.max(...all.map((status) => status.ingressLoad));
    return {
      ...worst,
      clusterId: undefined,
      nodeId: 0,
      role: "none",
      leaderGatewayUrl: undefined,
      ingressLoad,
      hasClientSessions: all.every((status) => status.hasClientSessions === true),
      keepsOrder: all.every((status) => status.keepsOrder === true),
    };
  }

  /** Returns the partitions that have events of this key of a channel. */
  logsOf({ key: field, path }: ChannelEntry, key: string): readonly ClusterPort[] {
    const placeOf = field === undefined ? undefined : this.#rules.places[field];
    if (placeOf !== undefined) return [this.#partitions[placeOf(Number(key)) - 1] ?? this.#partitions[0]];
    return this.#isOnlyInFirst(path) ? this.#partitions.slice(0, 1) : this.#partitions;
  }

  /** @param path path of the query that the snapshots answer */
  joinOf(path: string): Join | undefined {
    return this.#rules.joins[path];
  }

  /**
   * @returns the partition's port; `undefined` when the request is for several partitions, or none: then it is handled
   *   already
   */
  #portFor(
    message: Uint8Array,
    {
      send,
      ...options
    }: Pick<SpreadRequestOptions, "caller" | "timeoutMs"> & {
      readonly send: (bytes: Uint8Array) => SpreadRequestOptions["send"];
    },
    listener: AnswerListener,
    tag: number,
  ): ClusterPort | undefined {
    const view = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const route = this.#routes.get(view.getUint16(4, true) * TEMPLATES + view.getUint16(2, true));
    if (route === undefined) return this.#partitions[0]; // The partition refuses the message with a reason.
    const fields = route.message.decode(view, 0) as Fields;
    const named = new Map<number, string>();
    this.#findPlaces(fields, named);
    if (route.isOnlyInFirst && !named.has(1)) named.set(1, "what this request changes or reads");
    if (named.size === 1) {
      const [partition] = named.keys();
      return this.#partitions[partition - 1] ?? this.#partitions[0]; // The first partition refuses it.
    }
    const request = new SpreadRequest({
      ...options,
      partitions: this.#partitions,
      protocols: this.#protocols,
      fields,
      isCommand: route.message.kind === "command",
      send: send(message.slice()),
    });
    const answering = named.size === 0 ? route.way(request) : Promise.resolve(request.refuse(whyNot(named)));
    void answering
      .catch(({ message: reason }: Error) => ({ ...request.refuse(reason), outcome: Outcome.Unknown }))
      .then(({ outcome, bytes, position }) => listener.onAnswer(tag, outcome, bytes, position));
    return undefined;
  }

  #isOnlyInFirst(path: string): boolean {
    return this.#rules.onlyInFirst.some((each) => each === path || each === path.split(".")[0]);
  }

  /** True if every valid request has a field that names a partition. */
  #isPlaced(fields: FieldDefinitions): boolean {
    return Object.entries(fields).some(
      ([name, field]) => name in this.#rules.places && field.optional !== true && field.absent === undefined,
    );
  }

  /** @param named gets each partition with the field that names it, also in groups */
  #findPlaces(fields: Fields, named: Map<number, string>): void {
    for (const [name, value] of Object.entries(fields)) {
      if (Array.isArray(value)) {
        for (const row of value as Fields[]) this.#findPlaces(row, named);
      } else if (typeof value === "number" && value > 0) {
        const partition = this.#rules.places[name]?.(value);
        if (partition !== undefined && !named.has(partition)) named.set(partition, `${name} ${value}`);
      }
    }
  }
}

function whyNot(named: ReadonlyMap<number, string>): string {
  const each = [...named].map(([partition, field]) => `${field} is in partition ${partition}`);
  return `${each.join(", and ")}: no command is applied in two partitions at once, and no query is answered by two`;
}
