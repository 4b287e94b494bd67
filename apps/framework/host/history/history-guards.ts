import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { MessageProtocol } from "@lockstep/domain/contract/protocol";
import type { Application } from "../application.ts";

/** Returns the query that a service is asked first, if any: a caller that it refuses gets no history either. */
export type GuardOf = (query: DataView) => Uint8Array | undefined;

const TEMPLATES = 65_536;

/** @throws RangeError if a projection's guard names an unknown query */
export function historyGuards({
  protocols,
  projections = [],
}: Pick<Application, "protocols" | "projections">): GuardOf {
  const found = new Map<number, { asked: MessageProtocol; guard: MessageProtocol; field: string }>();
  for (const { protocol, guards = {} } of projections) {
    for (const [name, { query, field }] of Object.entries(guards)) {
      const asked = protocol.named(name);
      const [service, guardName] = query.split(".");
      const guard = protocols.find(({ contract }) => contract.name === service)?.named(guardName);
      if (asked === undefined || guard === undefined) {
        throw new RangeError(
          `${protocol.contract.name}.${name} is guarded by ${query}: there is no such query`,
        );
      }
      found.set(protocol.contract.schemaId * TEMPLATES + asked.templateId, { asked, guard, field });
    }
  }
  return (query) => {
    const guarded = found.get(query.getUint16(4, true) * TEMPLATES + query.getUint16(2, true));
    if (guarded === undefined) return undefined;
    const { asked, guard, field } = guarded;
    const output = new MessageBuffer();
    const fields = asked.decode(query, 0) as Readonly<Record<string, unknown>>;
    guard.encode({ [field]: fields[field] }, output);
    return output.message();
  };
}
