import { Role } from "@lockstep/domain/contract/context";
import { REJECTED_TEMPLATE_ID } from "@lockstep/domain/contract/contract";
import { SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { MessageProtocol, Protocol } from "@lockstep/domain/contract/protocol";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import { application } from "@lockstep/exchange/application";
import type { VenueOperator } from "@lockstep/exchange/testing/large-venue";
import { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { ClusterChannel } from "@lockstep/host/cluster-channel";
import type { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";

const EVERYBODY = { principalId: 1, roles: Object.values(Role).reduce((all: number, role) => all | role, 0) };
const SYSTEM_LABELS = new Map<number, string>(
  Object.entries(SystemRejection).map(([name, code]) => [code, name]),
);

/** The requests of the services, by their paths. */
export const REQUESTS: ReadonlyMap<string, { protocol: Protocol; message: MessageProtocol }> = new Map(
  application.protocols.flatMap((protocol) =>
    protocol.messages
      .filter(({ kind }) => kind === "command" || kind === "query")
      .map((message) => [`${protocol.contract.name}.${kebab(message.name)}`, { protocol, message }] as const),
  ),
);

/** Sends requests to the native port, with every role. No key has them all. */
export function nativeOperator(cluster: ClusterProcesses, timeoutMs: number): VenueOperator {
  const { protocols } = application;
  const channel = new ClusterChannel({ port: cluster.client(), caller: EVERYBODY, protocols, timeoutMs });
  const buffer = new MessageBuffer();
  const send = async (path: string, fields: object): Promise<unknown> => {
    const { protocol, message } = REQUESTS.get(path)!;
    message.fromJson(fields, buffer);
    const view = viewOf(await channel.request(protocol.contract.schemaId, buffer.copy()));
    if (view.getUint16(2, true) !== REJECTED_TEMPLATE_ID) return protocol.at(view, 0)!.toJson(view, 0);
    const { code } = protocol.named("Rejected")!.decode(view, 0) as { code: number };
    // A service may pass on the rejection of another one.
    const owner = protocols.find(({ contract }) => contract.schemaId === view.getUint16(4, true));
    const label =
      (owner === undefined ? SYSTEM_LABELS.get(code) : owner.rejection(code)?.label) ?? `code ${code}`;
    const status = owner !== undefined || label.endsWith("_FULL") ? 422 : 500;
    throw new LockstepError(label, `${path} was rejected`, { status });
  };
  return { command: send, query: send };
}

/** Sends a request as users do, through the gateway, unless the key lacks the role or the route does not exist. */
export function preferringGateway(gateway: VenueOperator, native: VenueOperator): VenueOperator {
  const sender = (kind: keyof VenueOperator) => (path: string, fields: object) =>
    gateway[kind](path, fields).catch((error: LockstepError) => {
      if (REQUESTS.has(path) && ["FORBIDDEN", "NOT_FOUND"].includes(error.code)) {
        return native[kind](path, fields);
      }
      throw error;
    });
  return { command: sender("command"), query: sender("query") };
}
