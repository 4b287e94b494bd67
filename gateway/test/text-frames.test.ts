import { expect, test } from "vitest";
// @ts-expect-error: the typings do not know it.
import { Receiver } from "ws";
import { textFrames } from "../websocket/text-frames.ts";

test.each([0, 1, 125, 126, 65_535, 65_536, 100_000])("a text of %i bytes is one frame", (length) => {
  const texts = [`${"é".repeat(length / 2)}${"x".repeat(length % 2)}`, "next"];
  const received: string[] = [];
  const receiver = new Receiver();
  receiver.on("message", (data: Buffer, isBinary: boolean) => received.push(isBinary ? "" : data.toString()));
  receiver.write(textFrames(texts));
  expect(received).toEqual(texts);
});
