import { BatchBuilder } from "@lockstep/cluster/log/batches/batch-builder";
import { parseAdminRequest } from "@lockstep/cluster/node/administration/admin-request";
import { encodeQuery, frames } from "@lockstep/cluster/client-protocol/frame-codec";
import {
  ErrorCode,
  FrameType,
  MemberRole,
  RUN_OFFSET,
  RefusalCode,
  writeFrameHeader,
} from "@lockstep/cluster/client-protocol/frame";
import { Ingress } from "@lockstep/cluster/client-protocol/ingress";
import { ServiceTable } from "@lockstep/cluster/state-machine/services/service-table";
import { encodeRun } from "../../drawing/batch-maker.ts";
import { Random } from "../../drawing/random.ts";
import { encodeOpenSession } from "@lockstep/cluster/state-machine/system-messages";
import { application } from "../fuzzed-products.ts";
import { sampleBytes } from "../sample-message.ts";
import { FakeConnection } from "../fake-connection.ts";
import { joined } from "../joined.ts";
import { ACCEPTED, type Target } from "../target.ts";

/**
 * Frames from clients of the native protocol: runs, and operators' requests as JSON.
 *
 * @param isProven true if the client has proven the secret; otherwise its first frame has to
 */
export function clientFrames(isProven: boolean): Target {
  const services = new ServiceTable(application.services());
  for (const { service } of services.all) services.setVersion(service.schemaId, 1); // This adds the extensions.
  const validate = (view: DataView, offset: number, length: number): string | undefined =>
    services.validate(view, offset, length, () => NEWEST_VERSION);
  const builder = new BatchBuilder();
  const proven = framesOfClients();
  const proof = new Uint8Array(32).fill(1);
  const hello = frames.Hello.encode({ versionMin: 1, versionMax: 1, clusterId: 0, proof });
  return {
    name: isProven ? "client-frames" : "client-hello",
    corpus: isProven ? proven : [hello, joined([hello, proven[0]!])],
    decode: (input) => {
      let badRequests = 0;
      const ingress = new Ingress({
        nodeState: LEADING,
        builder,
        queries: { add: () => {}, whenPresent: () => {} },
        egress: { subscribe: () => false, checkAhead: () => {} },
        gatekeeper: { nonce: () => new Uint8Array(32), isProof: (given) => given[0] === 1 },
        validate,
        onRequest: (_client, _requestId, json) => {
          if (parseAdminRequest(json) === undefined) badRequests++;
        },
        onSessionActive: () => {},
        wake: () => {},
      });
      const connection = new ClientConnection();
      const listener = ingress.accept(connection, isProven);
      // The input is split into pieces; its length determines their size.
      const step = 1 + (input.length % 97) * 7;
      for (let at = 0; at < input.length; at += step) listener.onBytes(input.slice(at, at + step));
      for (const client of ingress.clients) client.outbox.flush();
      const { refusal } = connection;
      builder.dropAll(); // This sends an error to the clients, which is too late to count.
      return refusal ?? (badRequests > 0 ? "BAD_REQUEST" : ACCEPTED);
    },
  };
}

const NEWEST_VERSION = Math.max(...application.protocols.map(({ contract }) => contract.version));

const NODE = { nodeId: 1, clusterId: 7 };
const LEADER = { leaderId: 1, leaderAddress: "127.0.0.1:1" };
const LEADING = {
  ...NODE,
  nowMs: 1,
  isLeader: true,
  haltedReason: undefined,
  shortage: undefined,
  quarantine: undefined,
  leader: () => LEADER,
  welcome: () => ({ version: 1, role: MemberRole.Leader, clockMs: 1, ...NODE, ...LEADER }),
};

/** Remembers the first refusal that was sent. */
class ClientConnection extends FakeConnection {
  refusal: string | undefined;
  override write(bytes: Uint8Array): void {
    const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    for (let offset = 0; offset < bytes.byteLength; offset += view.getUint32(offset, true)) {
      const length = view.getUint32(offset, true);
      const type = view.getUint8(offset + 4);
      if (type === FrameType.Error) {
        this.refusal ??= nameIn(ErrorCode, frames.Error.decode(view, offset, length)!.code);
      }
      if (type === FrameType.Refused) {
        this.refusal ??= nameIn(RefusalCode, frames.Refused.decode(view, offset, length)!.code);
      }
    }
  }
}

function nameIn(codes: Readonly<Record<string, number>>, code: number): string {
  return Object.keys(codes).find((name) => codes[name] === code)!;
}

function framesOfClients(): Uint8Array[] {
  const random = new Random(2);
  const caller = { principalId: 1, roles: 15 };
  const requests = application.protocols.flatMap((protocol) =>
    protocol.messages
      .filter(({ kind }) => kind === "command" || kind === "query")
      .map((message) => ({ kind: message.kind, bytes: sampleBytes(protocol, message, random) })),
  );
  const commands = requests.filter(({ kind }) => kind === "command").map(({ bytes }) => bytes);
  const queries = requests.filter(({ kind }) => kind === "query").map(({ bytes }) => bytes);
  const query = { queryId: 1, minPosition: 0, deadlineMs: 0, consistency: 1 as const, ...caller };
  const open = encodeOpenSession({
    nonce: new Uint8Array(16).fill(7),
    ...caller,
    timeoutMs: 60_000,
    replyRingBytes: 0,
    flags: 0,
  });
  const member = {
    nodeId: 4,
    peerAddress: "10.0.0.4:9101",
    clientAddress: "[::1]:9001",
    gatewayUrl: "http://a:1",
  };
  const asked = [
    { ask: "status" },
    { ask: "skip", position: 3 },
    { ask: "addMember", member },
    { ask: "moveMember", member: { nodeId: 2, peerAddress: "10.0.0.4:9101" } },
    { ask: "transferLeader", nodeId: 2 },
  ].map((request, at) => frames.Request.encode({ requestId: at + 1, text: JSON.stringify(request) }));
  return [
    runFrame(0, 1, [open]),
    ...commands.map((command, at) => runFrame(2, at + 1, [command])),
    runFrame(2, 1, commands),
    ...queries.map((message) => encodeQuery(query, padded(message))),
    frames.Subscribe.encode({ subscriptionId: 1, from: { position: 3, step: 1 }, schemaId: 2 }),
    joined([
      frames.Subscribe.encode({ subscriptionId: 1, from: undefined, schemaId: 0 }),
      frames.Unsubscribe.encode({ subscriptionId: 1 }),
    ]),
    frames.KeepAlive.encode({ sessionId: 2 }),
    ...asked,
    joined([frames.KeepAlive.encode({ sessionId: 2 }), runFrame(2, 1, commands.slice(0, 3)), ...asked]),
  ];
}

function runFrame(sessionId: number, first: number, messages: readonly Uint8Array[]): Uint8Array {
  const run = encodeRun({ sessionId, first, commands: messages.map((message) => ({ message, roles: 15 })) });
  const frame = new Uint8Array(RUN_OFFSET + run.byteLength);
  writeFrameHeader(new DataView(frame.buffer), 0, FrameType.Run, frame.byteLength);
  frame.set(run, RUN_OFFSET);
  return frame;
}

/** Pads bytes to a multiple of 8. */
function padded(bytes: Uint8Array): Uint8Array {
  const copy = new Uint8Array((bytes.byteLength + 7) & ~7);
  copy.set(bytes);
  return copy;
}
