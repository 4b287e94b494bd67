import { REMOVED } from "@lockstep/cluster/state-machine/services/service-versions";
import {
  decodeActivateVersion,
  decodeAddKey,
  decodeCloseSession,
  decodeEffectReport,
  decodeExpireKeys,
  decodeGiveUpKeys,
  decodeLinkOpened,
  decodeLinkReply,
  decodeOpenLink,
  decodeOpenSession,
  decodeRejected,
  decodeSkipCommand,
  decodeUseKey,
  SystemTemplate,
  templateIdOf,
  Verdict,
} from "@lockstep/cluster/state-machine/system-messages";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { SYSTEM_SCHEMA_ID, SystemRejection } from "@lockstep/domain/contract/errors/system-rejections";

/** A message with the names that its contract gives. */
export interface DecodedMessage {
  /** `cluster` for the cluster's own messages, `schema N` for a schema that this build does not know. */
  readonly service: string;
  readonly name: string;
  readonly fields: object;
}

export function decodedMessageAt(
  view: DataView,
  offset: number,
  protocols: readonly Protocol[],
): DecodedMessage {
  const schemaId = view.getUint16(offset + 4, true);
  if (schemaId === SYSTEM_SCHEMA_ID) {
    return { service: "cluster", ...systemMessageAt(view, offset, protocols) };
  }
  const protocol = protocols.find((each) => each.contract.schemaId === schemaId);
  const message = protocol?.at(view, offset);
  if (protocol === undefined || message === undefined) {
    return { service: `schema ${schemaId}`, ...unknownAt(view, offset) };
  }
  const fields = message.toJson(view, offset);
  const { code } = fields;
  const rejection =
    message.kind === "rejection" && typeof code === "number" ? protocol.rejection(code) : undefined;
  return {
    service: protocol.contract.name,
    name: message.name,
    fields: rejection === undefined ? fields : { ...fields, code: rejection.label },
  };
}

function systemMessageAt(
  view: DataView,
  offset: number,
  protocols: readonly Protocol[],
): Omit<DecodedMessage, "service"> {
  const templateId = templateIdOf(view, offset);
  const name = Object.entries(SystemTemplate).find(([, id]) => id === templateId)?.[0] ?? "";
  const read = SYSTEM_FIELDS[name];
  return read === undefined ? unknownAt(view, offset) : { name, fields: read(view, offset, protocols) };
}

type ReadFields = (view: DataView, offset: number, protocols: readonly Protocol[]) => object;
const none: ReadFields = () => ({});

/** Fields of the cluster's own messages. */
const SYSTEM_FIELDS: Readonly<Record<string, ReadFields>> = {
  OpenSession(view, offset) {
    const { principalId, timeoutMs } = decodeOpenSession(view, offset);
    return { principalId, timeoutMs };
  },
  CloseSession: decodeCloseSession,
  TimePassed: none,
  Restored: none,
  SkipCommand: decodeSkipCommand,
  ActivateVersion: activationIn,
  TakeSnapshot: none,
  OpenLink(view, offset) {
    const { schemaId, insteadOf } = decodeOpenLink(view, offset);
    return { schemaId, insteadOf };
  },
  LinkOpened(view, offset) {
    const { schemaId, sessionId } = decodeLinkOpened(view, offset);
    return { schemaId, sessionId };
  },
  LinkReply(view, offset, protocols) {
    const { schemaId, sessionId, number, unknownReason, message } = decodeLinkReply(view, offset);
    const body = new DataView(message.buffer, message.byteOffset, message.byteLength);
    const answer = unknownReason === 0 ? decodedMessageAt(body, 0, protocols) : { unknownReason };
    return { schemaId, sessionId, number, answer };
  },
  EffectReport(view, offset) {
    const { effectId, verdict, delayMs, data } = decodeEffectReport(view, offset);
    const [name] = Object.entries(Verdict).find(([, value]) => value === verdict) ?? [];
    const reason = verdict === Verdict.Succeeded ? "" : new TextDecoder().decode(data);
    return {
      effectId,
      verdict: name ?? verdict,
      ...(reason !== "" && { reason }),
      ...(delayMs > 0 && { delayMs }),
    };
  },
  ResumeEffects: none,
  AddKey: decodeAddKey,
  UseKey: decodeUseKey,
  ExpireKeys: decodeExpireKeys,
  GiveUpKeys: decodeGiveUpKeys,
  NoKey: none,
  SessionOpened: none,
  SessionClosed: none,
  Done: none,
  Rejected(view, offset) {
    const { code, value } = decodeRejected(view, offset)!;
    const label = Object.entries(SystemRejection).find(([, each]) => each === code)?.[0] ?? code;
    return { code: label, ...(value === undefined ? {} : { value }) };
  },
};

/** Decodes the activation of one service's version, or of one number for all services. */
function activationIn(view: DataView, offset: number, protocols: readonly Protocol[]): object {
  const { schemaId, from, version } = decodeActivateVersion(view, offset);
  if (schemaId === SYSTEM_SCHEMA_ID) return { version };
  const protocol = protocols.find((each) => each.contract.schemaId === schemaId);
  const service = protocol?.contract.name ?? `schema ${schemaId}`;
  return { service, from, version: version === REMOVED ? "removed" : version };
}

const unknownAt = (view: DataView, offset: number): Omit<DecodedMessage, "service"> => ({
  name: `template ${templateIdOf(view, offset)}, unknown to this build`,
  fields: {},
});
