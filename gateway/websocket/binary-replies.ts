import type { Catalog } from "../catalog.ts";
import type { Layouts } from "../client/binary/layouts.ts";
import { AnswerFrame } from "./binary-frame.ts";
import type { AtTurnEnd, SessionSocket, TurnEnd } from "./client-socket.ts";
import { plainReplyTest } from "./message-layouts.ts";

/** Sends the replies to binary commands of a JSON connection as they are, if the client has asked for their layouts. */
export class BinaryReplies implements AtTurnEnd {
  readonly #socket: SessionSocket;
  readonly #turnEnd: TurnEnd;
  /** Tells whether the client can decode a reply, by schema id x 65,536 + template id. */
  readonly #isPlain = new Map<number, (view: DataView, offset: number) => boolean>();
  readonly #frame = new AnswerFrame();

  constructor(socket: SessionSocket, turnEnd: TurnEnd) {
    this.#socket = socket;
    this.#turnEnd = turnEnd;
  }

  /** Returns the layouts for the client, which then knows them. @throws Problem for an unknown command */
  describe(catalog: Catalog, path: unknown): Layouts {
    const entry = catalog.request("command", path);
    if (entry.whenGone() !== undefined) return { replies: [] }; // The client keeps its JSON, to renew it.
    const layouts = entry.layouts();
    for (const layout of layouts.replies) {
      const reply = entry.replies.find(({ templateId }) => templateId === layout.type % 65_536)!;
      this.#isPlain.set(layout.type, plainReplyTest(reply, layout));
    }
    return layouts;
  }

  /** Adds a reply to the message of this turn. Hot path. @returns false if the client needs it as JSON */
  add(id: number, position: number, view: DataView, offset: number, length: number): boolean {
    const type = view.getUint16(offset + 4, true) * 65_536 + view.getUint16(offset + 2, true);
    if (this.#isPlain.get(type)?.(view, offset) !== true) return false;
    if (this.#frame.isEmpty) this.#turnEnd.add(this);
    this.#frame.addReply(id, position, view, offset, length);
    return true;
  }

  /** Sends the replies so far; call it also before a JSON message, which must not overtake them. */
  endTurn(): void {
    if (!this.#frame.isEmpty) this.#socket.sendBinary(this.#frame.take());
  }
}
