// Access of translated code to the memory. An address outside the memory throws, where WebAssembly traps.

/** Record in the memory. The translator derives each `@unmanaged` class from it. */
export class MemoryRecord {
  // Without `declare`, V8 would define the field on a slow path for each record.
  declare readonly $address: number;

  constructor(address: number) {
    this.$address = address >>> 0;
  }
}

type Load = (address: number, offset?: number) => number | bigint;
type Store = (address: number, value: never, offset?: number) => void;

/** Makes the functions with which translated code reads and writes a memory. */
export function accessTo(buffer: ArrayBuffer): object {
  const view = new DataView(buffer);
  const load: Record<string, Load> = {
    u8: (address, offset = 0) => view.getUint8(address + offset),
    u16: (address, offset = 0) => view.getUint16(address + offset, true),
    i32: (address, offset = 0) => view.getInt32(address + offset, true),
    u32: (address, offset = 0) => view.getUint32(address + offset, true),
    i64: (address, offset = 0) => view.getBigInt64(address + offset, true),
    f64: (address, offset = 0) => view.getFloat64(address + offset, true),
  };
  const store: Record<string, Store> = {
    u8: (address, value, offset = 0) => view.setUint8(address + offset, value),
    u16: (address, value, offset = 0) => view.setUint16(address + offset, value, true),
    i32: (address, value, offset = 0) => view.setInt32(address + offset, value, true),
    u32: (address, value, offset = 0) => view.setUint32(address + offset, value, true),
    i64: (address, value, offset = 0) => view.setBigInt64(address + offset, value, true),
    f64: (address, value, offset = 0) => view.setFloat64(address + offset, value, true),
  };
  const field = ({ prototype }: typeof MemoryRecord, name: string, type: string, offset: number): void => {
    const [read, write] = [load[type]!, store[type]!];
    Object.defineProperty(prototype, name, {
      configurable: true,
      get(this: MemoryRecord) {
        return read(this.$address, offset);
      },
      set(this: MemoryRecord, value: never) {
        write(this.$address, value, offset);
      },
    });
  };
  return { Record: MemoryRecord, addressOf, load, store, field };
}

const addressOf = (record: MemoryRecord): number => record.$address;

/**
 * Lets a debugger show the values of a record's getters. V8's inspector shows `(...)` for a getter that has a script,
 * and calls a getter that has none, such as a proxy. A proxy is slow, so call this only when a debugger may attach.
 */
export function showGetters({ prototype }: typeof MemoryRecord): void {
  for (const [name, descriptor] of Object.entries(Object.getOwnPropertyDescriptors(prototype))) {
    const { get } = descriptor as { readonly get?: () => unknown };
    if (get !== undefined) Object.defineProperty(prototype, name, { get: new Proxy(get, {}) });
  }
}
