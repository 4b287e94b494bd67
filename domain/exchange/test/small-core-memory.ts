import { CoreMemory } from "../core/core-memory.ts";

/**
 * Memory for the core of one scenario. It is small because V8 collects all garbage for every 64 MiB of such memories.
 * When it is full the test fails, since the exchange would silently go on without its core.
 */
export class SmallCoreMemory extends CoreMemory {
  constructor() {
    super(22 * 2 ** 20);
  }

  override ints(length: number, name?: string, before?: Int32Array): Int32Array {
    const ints = super.ints(length, name, before);
    if (!this.hasRoom) throw new Error("the core's memory is too small for this test");
    return ints;
  }
}
