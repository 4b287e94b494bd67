import { mkdirSync } from "node:fs";
import { expect, test } from "vitest";
import { startError } from "../node/start-error.ts";

test("an error of the system is told with its code, once, and without a stack", () => {
  const path = import.meta.filename;
  let told = "";
  try {
    mkdirSync(path);
  } catch (error) {
    told = startError(error);
  }
  expect(told).toBe(`EEXIST: file already exists, mkdir '${path}'`);
  expect(startError(Object.assign(new Error("it is open"), { code: "IN_USE" }))).toBe("IN_USE: it is open");
});

test("a port that is taken comes with options to paste", () => {
  const taken = Object.assign(new Error("listen EADDRINUSE: address already in use 127.0.0.1:9001"), {
    code: "EADDRINUSE",
  });
  expect(startError(taken)).toBe(
    "listen EADDRINUSE: address already in use 127.0.0.1:9001: another process listens there. " +
      "Stop it, or choose other ports, such as --port 8180 --client-port 9201 --peer-port 9301",
  );
});
