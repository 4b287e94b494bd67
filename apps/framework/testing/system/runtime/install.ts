import childProcess from "node:child_process";
import crypto from "node:crypto";
import dgram from "node:dgram";
import { createRequire, syncBuiltinESMExports } from "node:module";
import os from "node:os";
import type { Random } from "../../drawing/random.ts";
import { current } from "./event-loop.ts";
import { virtualDispatch, virtualFetch } from "./fetch.ts";
import { replaceFiles } from "./files.ts";
import { replaceNetwork } from "./network.ts";
import { replace } from "./replace.ts";
import { replaceThreads } from "./threads.ts";
import { replaceTime } from "./timers.ts";

/**
 * Replaces everything by which Node makes a program differ from run to run, or lets it reach another machine. It must
 * run before the code under test is loaded, because libraries keep the functions that they find.
 */
export function installRuntime(): void {
  replaceTime();
  replaceRandomness();
  replaceNetwork();
  replaceFiles();
  replaceThreads();
  replaceProcess();
  replace(globalThis, "fetch", virtualFetch);
  void Headers; // Loads Node's `fetch`, which makes the dispatcher.
  replace(
    Reflect.get(globalThis, Symbol.for("undici.globalDispatcher.2")) as object,
    "dispatch",
    virtualDispatch,
  );
  syncBuiltinESMExports();
  const require = createRequire(import.meta.url);
  globalThis.WebSocket = require("ws") as typeof WebSocket; // Node's own has its own sockets and timers.
  // These watch the real process, and would keep every gateway in memory.
  replace(require("@prometheus-io/client") as object, "collectDefaultMetrics", () => {});
}

function replaceRandomness(): void {
  const bytesOf = (length: number): Buffer => fill(Buffer.alloc(length), current!.random.crypto);
  const uuid = (): string =>
    bytesOf(16)
      .toString("hex")
      .replace(/(.{8})(.{4}).(.{3}).(.{3})/, "$1-$2-4$3-8$4-");
  replace(Math, "random", () => {
    // Some libraries draw while they are loaded, which happens only in the first run of a process.
    const isLoading = /Module\._compile|ModuleJob/.test(new Error("drawn").stack!);
    return current!.random[isLoading ? "pools" : "math"].nextUint32() / 2 ** 32;
  });
  replace(crypto, "randomBytes", (length: number, done?: (error: null, bytes: Buffer) => void) =>
    done === undefined ? bytesOf(length) : setImmediate(done, null, bytesOf(length)),
  );
  replace(crypto, "randomFillSync", (bytes: Buffer, from = 0, length = bytes.length - from) => {
    fill(bytes.subarray(from, from + length), current!.random.pools);
    return bytes;
  });
  replace(crypto, "randomInt", (first: number, second?: number) => {
    const [from, to] = second === undefined ? [0, first] : [first, second];
    return from + (bytesOf(6).readUIntLE(0, 6) % (to - from));
  });
  replace(crypto, "randomUUID", uuid);
  replace(globalThis.crypto, "randomUUID", uuid);
  replace(globalThis.crypto, "getRandomValues", (view: ArrayBufferView) => {
    fill(new Uint8Array(view.buffer, view.byteOffset, view.byteLength), current!.random.crypto);
    return view;
  });
  // WebCrypto signs in another thread, at a time that no seed decides. Signing here needs the key's bytes.
  const importKey = globalThis.crypto.subtle.importKey.bind(globalThis.crypto.subtle);
  replace(globalThis.crypto.subtle, "importKey", (...given: unknown[]) =>
    Reflect.apply(importKey, undefined, given.with(3, true)),
  );
  replace(
    globalThis.crypto.subtle,
    "sign",
    async (_algorithm: "HMAC", key: crypto.webcrypto.CryptoKey, data: Uint8Array) => {
      const { hash } = key.algorithm as unknown as { hash: { name: string } };
      const hmac = crypto.createHmac(hash.name.replace("-", ""), crypto.KeyObject.from(key));
      return new Uint8Array(hmac.update(data).digest()).buffer;
    },
  );
}

function fill<Bytes extends Uint8Array>(bytes: Bytes, random: Random): Bytes {
  for (let at = 0; at < bytes.length; at++) bytes[at] = random.nextUint32();
  return bytes;
}

function replaceProcess(): void {
  for (const name of ["on", "once", "off", "addListener", "prependListener", "removeListener"] as const) {
    replace(process, name, (event: string, listener: () => void) => {
      current!.listeners[name](event, listener);
      return process;
    });
  }
  replace(process, "exit", (code = 0) => {
    const cause = new Error(`process.exit(${code})`);
    current!.onExit(cause);
    throw cause;
  });
  replace(os, "availableParallelism", () => 3);
  replace(childProcess, "spawnSync", () => ({ status: 127, stdout: "", stderr: "" }));
  const refuse = (what: string) => (): never => {
    throw new Error(`a simulated process cannot ${what}`);
  };
  for (const name of ["spawn", "fork", "exec", "execFile"]) {
    replace(childProcess, name, refuse("run programs"));
  }
  replace(dgram, "createSocket", refuse("use UDP"));
}
