import type { CommandDefinition, Contract, Fields } from "../../contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { MessageBuffer } from "../../message-buffer.ts";
import type { MessageProtocol, Protocol } from "../../protocol.ts";
import type { ApiOf, ReversiblePaths } from "../../wire/json/api-types.ts";
import { kebab } from "../../wire/schema/names.ts";
import type { Refusal } from "../declaration/declaration.ts";
import type { Numbers } from "../declaration/numbers.ts";

/** Requests of a contract as an extension writes them: as in JSON, except that ids are numbers, as they are in hooks. */
export type RequestsOf<C extends Contract> = Pick<ApiOf<C, number>, "commands" | "queries"> & {
  readonly reversible: Readonly<Record<ReversiblePaths<C>, true>>;
};

export interface AnyRequests {
  readonly commands: object;
  readonly queries: object;
  /** Has a member for each command that `send` takes. */
  readonly reversible?: object;
}

export type PathOf<Api extends AnyRequests> = (keyof Api["commands"] | keyof Api["queries"]) & string;

/**
 * Sends a request to the product, and returns its reply.
 *
 * @param otherwise returns what replaces the reply after a rejection. Without it, or if it returns `reject(…)`, the handler ends
 */
type Requester<Requests, Used> = <Path extends Used & keyof Requests, Other = never>(
  path: Path,
  fields: Requests[Path] extends { readonly fields: infer Given } ? Given : never,
  otherwise?: (rejection: ProductRejection) => Other,
) =>
  | (Requests[Path] extends { readonly reply: infer Reply } ? Reply : never)
  | NoInfer<Exclude<Other, Refusal>>;

/** What every handler of an extension has. @typeParam Used paths in its `uses` */
export interface Asking<Api extends AnyRequests, Used = PathOf<Api>> {
  /** The extension's own principal, which sends its requests and can own accounts. */
  readonly self: number;
  /** Queries the product. */
  readonly ask: Requester<Api["queries"], Used>;
}

/** What its commands, timers, outcomes and after-hooks have. */
export interface Acting<Api extends AnyRequests, Used = PathOf<Api>> extends Asking<Api, Used> {
  /** Sends a reversible command, such as a transfer. If the handler is rejected or throws later, the command is undone. */
  readonly send: Requester<Api["commands"], Used & keyof Api["reversible"]>;
  /** Sends any command, such as an order. If the product accepts it, all that the handler has done so far stands. */
  readonly commit: Requester<Api["commands"], Used>;
  /** Runs `act`, whose transfers and new orders pass the blocks of this account: for repayments and liquidations. */
  readonly despiteBlocks: <Result>(accountId: number, act: () => Result) => Result;
}

export interface ProductRejection {
  /** Such as `INSUFFICIENT_FUNDS`. */
  readonly code: string;
  readonly value: number | undefined;
}

/** Services of a product that its extensions may use. */
export interface OfferedRequests {
  readonly protocols: () => readonly Protocol[];
  /** Version of these services from which they take requests of extensions. */
  readonly since: number;
  /** Queries that are safe in the middle of a command, and that the hooks which run there may ask. */
  readonly inHooks: readonly string[];
}

/** A command or query of the product. */
export class ProductRequest {
  private readonly buffer = new MessageBuffer();

  constructor(
    readonly protocol: Protocol,
    readonly message: MessageProtocol,
    readonly since: number,
    readonly isSafeInHooks: boolean,
  ) {}

  get definition(): Partial<CommandDefinition> {
    return this.message.definition;
  }

  /** @throws ContractError naming the field */
  encode(fields: object): DataView {
    const { buffer } = this;
    this.message.fromJson(fields, buffer);
    return new DataView(buffer.view.buffer, 0, buffer.length);
  }

  decode(answer: DataView): object {
    const reply = this.protocol.at(answer, 0)!;
    return withNumericIds(reply.toJson(answer, 0), reply.definition.fields);
  }
}

/** Finds the requests of `uses` by their paths. @throws ContractError for one that the product does not have */
export function productRequests(
  name: string,
  uses: readonly string[],
  offered: OfferedRequests | undefined,
): Map<string, ProductRequest> {
  if (uses.length === 0) return new Map();
  const protocols = offered?.protocols() ?? [];
  const find = (path: string): ProductRequest => {
    const [service, request] = path.split(".");
    const protocol = protocols.find(({ contract }) => contract.name === service);
    const message = protocol?.messages.find(
      (each) => (each.kind === "command" || each.kind === "query") && kebab(each.name) === request,
    );
    if (message !== undefined) {
      const since = Math.max(offered!.since, message.definition.since ?? 0);
      return new ProductRequest(protocol!, message, since, offered!.inHooks.includes(path));
    }
    const services = protocols.map(({ contract }) => contract.name).join(" or ") || "its product";
    const expected = `a command or query of ${services}, such as accounts.transfer. The history is not part of the state`;
    throw new ContractError("BAD_CONTRACT", `${name}.uses`, path, expected);
  };
  return new Map(uses.map((path) => [path, find(path)]));
}

/** Notes newly used requests as part of the next version. @returns `known` itself if there are none */
export function withUses(uses: readonly string[], known: Numbers, since: number): Numbers {
  const added = uses.filter((path) => known.uses?.[path] === undefined);
  if (added.length === 0) return known;
  return { ...known, uses: { ...known.uses, ...Object.fromEntries(added.map((path) => [path, since])) } };
}

function withNumericIds(json: Record<string, unknown>, fields: Fields): object {
  for (const [name, value] of Object.entries(json)) {
    const field = fields[name]!;
    if (field.kind === "id") json[name] = Number(value);
    if (field.kind !== "group") continue;
    for (const entry of value as Record<string, unknown>[]) withNumericIds(entry, field.fields);
  }
  return json;
}
