import type { HandlersOf } from "../../contract/contract-types.ts";
import type { StateReader, StateWriter } from "../../contract/context.ts";
import type { InProduct } from "../../contract/services/forks/fork.ts";
import { StoredState } from "../../contract/services/state/stored-state.ts";
import type { Office } from "../office/office.ts";
import type { fork } from "./fork.ts";

/** Your state, and the handlers of your messages. Rules find it as `office.fork`. */
export class ForkHandlers implements HandlersOf<typeof fork.contract> {
  constructor(readonly inOffice: InProduct<Office>) {}

  takeSnapshot(writer: StateWriter, version: number): void {
    state.write(this, writer, version);
  }

  loadSnapshot(reader: StateReader, version: number): void {
    state.read(this, reader, version);
  }
}

const state = new StoredState<ForkHandlers>([]);
