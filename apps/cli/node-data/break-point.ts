import inspector from "node:inspector";
import { withHandlers } from "@lockstep/cluster/time-travel/handlers";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import type { Service, Context } from "@lockstep/domain/contract/context";
import { decodedMessageAt } from "@lockstep/host/node/decoded-message";
import { printError } from "../output/terminal.ts";

/** Position at which a replay stops for a debugger. */
export interface BreakPoint {
  readonly position: number;
  readonly protocols: readonly Protocol[];
  /** Stops so far: the command by its name, other handlers by theirs. */
  readonly stops: string[];
}

/**
 * Wraps a service so that it stops in each handler that runs at one position: for the command, for each timer that
 * fires there, and for notices of the log.
 */
export function stopping(service: Service, point: BreakPoint): Service {
  return withHandlers(
    service,
    (name, handler) =>
      function (...args: unknown[]) {
        const { position } = args.at(-1) as Context;
        if (position !== point.position) return Reflect.apply(handler, this, args);
        const [view, offset] = args as [DataView, number];
        const command = name === "onCommand" ? decodedMessageAt(view, offset, point.protocols) : undefined;
        point.stops.push(command?.name ?? name);
        // oxlint-disable-next-line no-debugger
        debugger; // The `position` and `command` that you asked for. Step into twice to reach the handler.
        return Reflect.apply(handler, this, args);
      },
  );
}

export const INSPECTOR_ADDRESS = "127.0.0.1:9229";

/**
 * Opens a port for a debugger and waits until one attaches. Returns at once if the process already runs under a
 * debugger.
 *
 * @param address `host:port`, or a port of this machine
 * @throws RangeError
 */
export function waitForDebugger(address: string = INSPECTOR_ADDRESS): void {
  if (inspector.url() !== undefined) return;
  const [, host = "127.0.0.1", port] = /^(?:(.+):)?(\d+)$/.exec(address) ?? [];
  if (port === undefined || Number(port) > 65_535) {
    throw new RangeError(
      `${address} is not an address for a debugger: write host:port, such as ${INSPECTOR_ADDRESS}`,
    );
  }
  inspector.open(Number(port), host.replace(/^\[(.*)\]$/, "$1"), false); // Node.js prints the address on stderr.
  if (inspector.url() === undefined) throw new RangeError(`cannot listen for a debugger at ${address}`);
  printError("waiting for a debugger: attach VS Code to it, or open chrome://inspect");
  inspector.waitForDebugger();
}
