import type { TransferMessage } from "../../snapshots/transfer/transfer-messages.ts";
import type { Message } from "../../raft/message.ts";
import { nameOfPeerError, PeerError } from "./peer-error.ts";
import {
  decodePeerHello,
  decodePeerRefused,
  encodePeerAlive,
  PeerFrameType,
  type PeerHello,
} from "./peer-frame.ts";
import { type PeerChunks, PeerOutbox } from "./peer-outbox.ts";
import { encodeTransfer } from "./peer-transfer.ts";
import { PeerStream, type PeerStreamOwner } from "./peer-stream.ts";
import type { PeerSocket } from "./peer-wire.ts";

const GREETING_TICKS_MAX = 120;
/** Ticks without a message after which an Alive is sent. */
const ALIVE_TICKS = 20;
/** Ticks after which a peer that takes none of the waiting bytes counts as gone. */
const STALL_TICKS_MAX = 200;
const ALIVE: Uint8Array = encodePeerAlive();

/** Callbacks of an outlet to its node. */
export interface PeerOutletHost {
  /** @returns the answer; @throws PeerError when the dialling node is no peer */
  onHello(outlet: PeerOutlet, hello: PeerHello): Uint8Array;
  /** @param refusal the reason why one of the two nodes refused the other; `undefined` if none did */
  onOutletClosed(outlet: PeerOutlet, reason: string, refusal: string | undefined): void;
}

/** Sends to one peer, which has dialled this node. */
export class PeerOutlet implements PeerStreamOwner {
  /** Address that the peer dialled from, for display. */
  readonly remote: string;
  private readonly host: PeerOutletHost;
  private readonly stream: PeerStream;
  private readonly outbox: PeerOutbox;
  private ticks = 0;
  private quietTicks = 0;
  private stalledTicks = 0;
  private drainsSeen = 0;
  private refusal: string | undefined;
  /** Number of the peer; 0 before it has greeted. */
  nodeId = 0;

  constructor(
    host: PeerOutletHost,
    readonly socket: PeerSocket,
    chunks: PeerChunks,
    queueBytesMax: number,
  ) {
    this.host = host;
    this.remote = `${socket.remoteAddress}:${socket.remotePort}`;
    this.outbox = new PeerOutbox(socket, chunks, queueBytesMax);
    this.stream = new PeerStream(socket, this);
    socket.on("data", (bytes: Buffer) => {
      const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
      this.stream.push(bytes, view, 0, bytes.byteLength);
    });
  }

  get pendingBytes(): number {
    return this.outbox.pendingBytes;
  }

  /** True if the connection is closed and its socket gone. */
  get isDestroyed(): boolean {
    return this.stream.isClosed && this.stream.isDestroyed;
  }

  /** @returns false when the message is dropped, because too much waits already */
  send(message: Message, wallUs: number): boolean {
    this.quietTicks = 0;
    return this.outbox.send(message, wallUs);
  }

  /** @returns false when the message is dropped, because too many wait already */
  transfer(message: TransferMessage): boolean {
    this.quietTicks = 0;
    return this.outbox.sendBehind(encodeTransfer(message));
  }

  flush(): void {
    this.outbox.flush();
  }

  drop(reason: string): void {
    this.stream.drop(reason);
  }

  /** Sends an Alive when it is due, and gives up a peer that takes nothing. Called every PEER_TICK_MS. */
  tick(): void {
    this.stream.tick();
    if (this.stream.isClosed) return;
    if (this.nodeId === 0) {
      if (++this.ticks > GREETING_TICKS_MAX) this.stream.drop("the peer did not greet in time");
      return;
    }
    const { outbox } = this;
    if (outbox.pendingBytes > 0) {
      this.stalledTicks = outbox.drains === this.drainsSeen ? this.stalledTicks + 1 : 0;
      this.drainsSeen = outbox.drains;
      if (this.stalledTicks > STALL_TICKS_MAX) this.stream.drop("the peer reads nothing");
      return;
    }
    this.stalledTicks = 0;
    if (++this.quietTicks < ALIVE_TICKS) return;
    this.quietTicks = 0;
    outbox.sendFrame(ALIVE);
    outbox.flush();
  }

  onHead(type: number, view: DataView, offset: number, headBytes: number, bodyBytes: number): void {
    if (bodyBytes === 0 && type === PeerFrameType.Refused) {
      const { code, text } = decodePeerRefused(view, offset, headBytes);
      this.refusal = `${nameOfPeerError(code)}: ${text}`;
      this.stream.drop("the peer closed the connection");
      return;
    }
    if (bodyBytes > 0 || type !== PeerFrameType.Hello || this.nodeId !== 0) {
      throw new PeerError("PEER_FRAME_TYPE", `a frame of type ${type} is not allowed from the dialling side`);
    }
    const hello = decodePeerHello(view, offset, headBytes);
    const welcome = this.host.onHello(this, hello);
    this.nodeId = hello.nodeId;
    this.outbox.sendFrame(welcome);
    this.outbox.flush();
  }

  /** The dialling side sends heads only. */
  onBody(): void {}

  onEnd(): void {}

  onClose(reason: string, refused: PeerError | undefined): void {
    this.outbox.close();
    const refusal = refused === undefined ? this.refusal : `${refused.code}: ${refused.message}`;
    this.host.onOutletClosed(this, reason, refusal);
  }
}
