import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Output } from "../context.ts";
import { ContractError } from "../errors/contract-error.ts";
import { MessageBuffer } from "../message-buffer.ts";
import { arbitraryPallet } from "./fixtures/arbitrary-pallet.ts";
import { FakeContext } from "./fixtures/fake-context.ts";
import { idleWarehouse } from "./fixtures/idle-warehouse.ts";
import { HostileOutput } from "./fixtures/hostile-output.ts";
import {
  decoders,
  encoders,
  type Message,
  RejectionCode,
  validateWarehouseRequest,
  warehouseCodecs,
  warehouseService,
  Zone,
} from "./fixtures/warehouse-messages.ts";
import * as older from "./fixtures/warehouse-v1-messages.ts";

/** Returns the bytes of an encoder, whose memory moves as often as possible. */
function written(encode: (output: Output) => void): number[] {
  const output = new HostileOutput();
  encode(output);
  const view = output.message();
  return [...new Uint8Array(view.buffer, view.byteOffset, view.byteLength)];
}

const codec = (name: string) => warehouseCodecs.find((candidate) => candidate.name === name)!;
const versionIn = (bytes: number[]): number => bytes[6]! + bytes[7]! * 256;

/** Removes everything that version 2 introduced. */
const old = (pallet: Message<"ReceivePallet">): Message<"ReceivePallet"> => ({
  ...pallet,
  dockId: undefined,
  express: true,
  boxes: pallet.boxes.map((box) => ({ ...box, gap: 7 })),
  trace: new Uint8Array(0),
});

describe("a newer build, while version 1 is active,", () => {
  test("writes the bytes of the older build, whatever fields it sets", async () => {
    await fc.assert(
      fc.property(arbitraryPallet, (pallet) => {
        const newer = written((output) => void new encoders.ReceivePallet().claim(output, 1).set(pallet));
        expect(newer).toEqual(
          written((output) => void new older.encoders.ReceivePallet().claim(output).set(pallet)),
        );
      }),
      { numRuns: 200 },
    );
  });

  test("leaves out later groups and their entries", () => {
    const shipped = { palletId: 4, stops: [{ stopId: 5 }], seals: [{ seal: 6 }, { seal: 7 }] };
    expect(written((output) => void new encoders.ShipPallet().claim(output, 1).set(shipped))).toEqual(
      written((output) => void new older.encoders.ShipPallet().claim(output).set(shipped)),
    );
  });

  test("sets timers with the fields that the older build has", () => {
    const context = new FakeContext({ roles: 0 });
    const fields = { zone: Zone.Cold, bay: 3, label: "A", warnings: 9, dockId: 4 };
    new encoders.PalletOverdue().schedule(context, 5, 1)!.set(fields);
    expect([...context.timers.message()]).toEqual(
      written((output) => void new older.encoders.PalletOverdue().claim(output).set(fields)),
    );
  });

  test("publishes no later event", () => {
    const context = new FakeContext({ roles: 0 });
    new encoders.ScalesUsed().publish(context).set({ zone: Zone.Dry, seq: 1 });
    expect(context.events.message()).toHaveLength(0);
    const active = new FakeContext({ roles: 0, version: 2 });
    new encoders.ScalesUsed().publish(active).set({ zone: Zone.Dry, seq: 1 });
    expect(versionIn([...active.events.message()])).toBe(2);
  });

  test("rejects a later command as the older build does, and throws on a later reply", () => {
    const calls: number[] = [];
    const service = warehouseService({ ...idleWarehouse, onWeighPallet: () => void calls.push(1) });
    const output = new MessageBuffer();
    new encoders.WeighPallet().claim(output).set({ palletId: 1 });
    const context = new FakeContext({ roles: 0 });
    service.onCommand(output.view, 0, 16, context);
    expect([context.rejections, calls]).toEqual([[RejectionCode.Unsupported], []]);
    expect(() => new encoders.PalletWeighed().reply(context)).toThrow(ContractError);
    const active = new FakeContext({ roles: 0, version: 2 });
    service.onCommand(output.view, 0, 16, active);
    expect([active.rejections, calls]).toEqual([[], [1]]);
    expect(new encoders.PalletWeighed().reply(active).view).toBe(active.replies.view);
  });
});

test("a message that never grew has the same bytes in every version", () => {
  const moved = { zone: Zone.Cold, seq: 1, palletId: 2, weightGrams: 3, arrived: true };
  expect(written((output) => void new encoders.PalletMoved().claim(output).set(moved))).toEqual(
    written((output) => void new older.encoders.PalletMoved().claim(output).set(moved)),
  );
});

test("with version 2 active, all fields are written, and an older reader finds those that it knows", async () => {
  await fc.assert(
    fc.property(arbitraryPallet, (pallet) => {
      const bytes = written((output) => void new encoders.ReceivePallet().claim(output, 5).set(pallet));
      const view = new DataView(Uint8Array.from(bytes).buffer);
      expect(versionIn(bytes)).toBe(2);
      expect(new decoders.ReceivePallet().wrap(view, 0).toObject()).toEqual(pallet);
      const {
        remark: _late,
        photo: _later,
        ...known
      } = new older.decoders.ReceivePallet().wrap(view, 0).toObject();
      expect(pallet).toMatchObject(known);
    }),
    { numRuns: 100 },
  );
});

describe("a client that uses only fields of version 1", () => {
  test("is understood by builds of version 1, whatever build it is from", async () => {
    await fc.assert(
      fc.property(arbitraryPallet.map(old), (pallet) => {
        const bytes = written((output) => codec("ReceivePallet").encode(pallet, output));
        expect(bytes).toEqual(
          written((output) => void new older.encoders.ReceivePallet().claim(output).set(pallet)),
        );
        const view = new DataView(Uint8Array.from(bytes).buffer);
        expect(older.validateWarehouseRequest(view, 0, view.byteLength)).toBeUndefined();
        expect(new decoders.ReceivePallet().wrap(view, 0).toObject()).toEqual(withoutUndefined(pallet));
      }),
      { numRuns: 100 },
    );
  });

  test.each<[string, Partial<Message<"ReceivePallet">>]>([
    ["a field", { dockId: 4 }],
    ["a field whose value differs from the fallback", { express: false }],
    ["a field of a group's entry", { boxes: [{ quantity: 1, sku: "A", gap: 8, serials: [], comment: "" }] }],
    ["data", { trace: Uint8Array.of(1) }],
  ])("is refused by them if it uses %s of version 2", async (_what, later) => {
    const [pallet] = await fc.sample(arbitraryPallet, { numRuns: 1, seed: 3 });
    const bytes = written((output) => codec("ReceivePallet").encode({ ...old(pallet!), ...later }, output));
    expect(versionIn(bytes)).toBe(2);
    const view = new DataView(Uint8Array.from(bytes).buffer);
    expect(validateWarehouseRequest(view, 0, view.byteLength)).toBeUndefined();
    expect(older.validateWarehouseRequest(view, 0, view.byteLength)).toMatch(/version 2 .* newer/);
  });
});

function withoutUndefined(value: object): object {
  return Object.fromEntries(Object.entries(value).filter(([, part]) => part !== undefined));
}
