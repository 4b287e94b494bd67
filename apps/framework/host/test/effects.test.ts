import { type Context, Role } from "@lockstep/domain/contract/context";
import { defineContract } from "@lockstep/domain/contract/define-contract";
import { u32 } from "@lockstep/domain/contract/fields";
import { protocol } from "@lockstep/domain/contract/protocol";
import * as codec from "@lockstep/domain/contract/runtime";
import { testKit } from "@lockstep/test-kit/test-kit";
import { describe, expect, it } from "vitest";
import { defineEffects } from "../ports/effect-functions.ts";
import { application } from "./pager.ts";

const ann = { principalId: 1, roles: Role.Trader };
const page = { url: "nowhere", text: "hello", line: "" };

describe("effects of a service in one file", () => {
  const scenario = testKit(application);

  it("wait for the test's outcome, also through snapshots and crashes of the leader", () =>
    scenario(
      ({ given, answer, effect, effects }) => {
        const { pageId } = given(ann, "Page", page);
        expect(effect("Post").fields).toEqual({ ...page, pageId });
        effect("Post").unknown("no answer");
        expect(effect("Post").isUnknown).toBe(true);
        const { events } = effect("Post").succeed({ reference: "r1" });
        expect(events).toEqual([{ template: "Paged", reference: "r1" }]);
        expect(answer(ann, "Status", { pageId }).outcomes).toBe("unknown: no answer;succeeded: r1;");
        expect(effects("Post")).toEqual([]);
      },
      { variants: "all" },
    ));

  it("are not started by a rejected command", () =>
    scenario(({ when, effects }) => {
      when(ann, "Page", { ...page, text: "" }).expectRejection("Empty");
      expect(effects("Post")).toEqual([]);
    }));

  it("reject a command without any change while the queue is full", () =>
    scenario(({ given, when, answer, effect }) => {
      for (let count = 0; count < 4; count++) given(ann, "Page", page);
      when(ann, "Page", page).expectRejection("Overloaded", 4);
      expect(answer(ann, "Status", { pageId: 0 }).pages).toBe(4);
      effect("Post").fail("no phone");
      given(ann, "Page", page);
    }));

  it("with one ordering key end in order", () =>
    scenario(({ given, effects }) => {
      for (const line of ["a", "a", "b"]) given(ann, "Page", { ...page, line });
      const [first, second, other] = effects("Post");
      expect(() => second!.fail("early")).toThrow("an earlier one has the same line");
      other!.fail("no phone");
      first!.abandon();
      second!.succeed({ reference: "r" });
      expect(() => second!.fail("late")).toThrow("has ended already");
    }));
});

describe("effects in the class form", () => {
  const amount = { amount: u32("to pay") };
  const contract = defineContract({
    name: "payer",
    schemaId: 100,
    version: 2,
    doc: "Pays.",
    commands: {
      Pay: { id: 1, doc: "Pays.", roles: 0, fields: amount, reply: "Total", starts: ["Transfer"] },
      Cancel: { id: 2, doc: "Cancels the last payment.", roles: 0, fields: {}, reply: "Total" },
    },
    replies: {
      Total: { id: 3, doc: "Sum.", fields: { paid: u32("so far"), room: u32("1 if two more fit") } },
    },
    effects: {
      Transfer: {
        id: 4,
        since: 2,
        doc: "Pays.",
        fields: amount,
        result: { fee: u32("of the bank") },
        queueMax: 2,
      },
    },
  });
  const messages = new codec.ContractMessages(contract);
  const { Transfer } = messages.effects();

  class Payer {
    private paid = 0;
    private lastId = 0;

    onPay(command: codec.DecoderOf<typeof contract, "Pay">, context: Context): void {
      this.lastId = Transfer.start(context, { amount: command.amount });
      this.reply(context);
    }
    onCancel(_: unknown, context: Context): void {
      Transfer.cancel(context, this.lastId);
      this.reply(context);
    }
    onTransferOutcome(outcome: codec.OutcomeOf<typeof contract, "Transfer">): void {
      if (outcome.status === "succeeded") this.paid += outcome.fields.amount + outcome.result.fee;
    }
    takeSnapshot(writer: codec.StateWriter): void {
      writer.entity("payer", this.lastId);
      writer.number("paid", this.paid);
    }
    loadSnapshot(reader: codec.StateReader): void {
      this.lastId = reader.entity("payer")!;
      this.paid = reader.number("paid");
    }
    private reply(context: Context): void {
      new (messages.encoders().Total)()
        .reply(context)
        .set({ paid: this.paid, room: Number(Transfer.hasRoom(context, 2)) });
    }
  }
  const codecs: codec.Codecs<codec.MessagesOf<typeof contract>> = messages.codecs();
  const payerService = codec.serviceMaker<codec.HandlersOf<typeof contract>>(messages);
  const scenario = testKit(
    { protocols: [protocol(contract, codecs)], services: () => [payerService(new Payer())] },
    { variants: ["twice", "replay", "snapshots"] },
  );

  it("bring fields and result to the handler, and can be cancelled", () =>
    scenario(({ given, effect, effects }) => {
      given(ann, "Pay", { amount: 10 });
      effect("Transfer").succeed({ fee: 1 });
      expect(given(ann, "Pay", { amount: 5 })).toMatchObject({ paid: 11, room: 0 });
      expect(given(ann, "Cancel")).toMatchObject({ paid: 11, room: 1 });
      expect(effects("Transfer")).toEqual([]);
    }));

  it("reject a command that names a full queue, before its handler runs", () =>
    scenario(({ given, when, effects }) => {
      given(ann, "Pay", { amount: 1 });
      given(ann, "Pay", { amount: 2 });
      when(ann, "Pay", { amount: 3 }).expectRejection("Overloaded", 2);
      expect(effects("Transfer")).toHaveLength(2);
    }));

  it("do not start before their version is active", () =>
    scenario(
      ({ given, activate, effects }) => {
        given(ann, "Pay", { amount: 1 });
        activate(2);
        given(ann, "Pay", { amount: 2 });
        expect(effects("Transfer").map(({ fields }) => fields)).toEqual([{ amount: 2 }]);
      },
      { version: 1 },
    ));

  it("have no function under a name that the contract lacks", () => {
    expect(() => defineEffects(contract, { Refund: {} } as object)).toThrow("payer has no effect Refund");
  });
});
