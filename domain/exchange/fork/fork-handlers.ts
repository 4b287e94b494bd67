import type { HandlersOf } from "../../contract/contract-types.ts";
import type { StateReader, StateWriter } from "../../contract/context.ts";
import type { InProduct } from "../../contract/services/forks/fork.ts";
import { StoredState } from "../../contract/services/state/stored-state.ts";
import type { Trading } from "../trading/trading.ts";
import type { fork } from "./fork.ts";

/** Your state, and the handlers of your messages. Rules find it as `trading.fork`. */
export class ForkHandlers implements HandlersOf<typeof fork.contract> {
  constructor(readonly inExchange: InProduct<Trading>) {}

  takeSnapshot(writer: StateWriter, version: number): void {
    state.write(this, writer, version);
  }

  loadSnapshot(reader: StateReader, version: number): void {
    state.read(this, reader, version);
  }
}

const state = new StoredState<ForkHandlers>([]);
