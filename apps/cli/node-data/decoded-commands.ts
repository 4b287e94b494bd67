import { Batch } from "@lockstep/cluster/log/batches/batch";
import { CommandCursor } from "@lockstep/cluster/log/batches/command-cursor";
import { commandAt, indexOf, type Past, type PastLog } from "@lockstep/cluster/time-travel/past";
import { decodedMessageAt } from "@lockstep/host/node/decoded-message";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { shownJson } from "../output/terminal-text.ts";

/** A command of the log in readable form, also for scripts. */
export interface DecodedCommand {
  readonly position: number;
  /** Index of the command's batch. */
  readonly index: number;
  readonly term: number;
  /** Cluster time. */
  readonly time: string;
  readonly sessionId: number;
  readonly correlationId: number;
  readonly principalId: number;
  /**
   * Name in the contract; `cluster` for the cluster's own commands, `schema N` for schemas that this build does not
   * know.
   */
  readonly service: string;
  readonly command: string;
  readonly fields: object;
}

/** Decodes the commands at positions from `from` to `to`, batch by batch. */
export function* commandsIn(
  log: PastLog,
  from: number,
  to: number,
  protocols: readonly Protocol[],
): Generator<DecodedCommand[]> {
  for (let index = indexOf(log, from); index <= log.lastIndex; index++) {
    let commands: DecodedCommand[] = [];
    let isBehind = false;
    log.read(index, 1, (bytes) => {
      const batch = new Batch(bytes);
      isBehind = batch.firstPosition > to;
      commands = decode(batch, protocols).filter(({ position }) => position >= from && position <= to);
    });
    if (isBehind) return;
    if (commands.length > 0) yield commands;
  }
}

/** @throws PositionError */
export function decodedCommandAt(
  past: Past,
  position: number,
  protocols: readonly Protocol[],
): DecodedCommand {
  return decodeAt(commandAt(past, position), protocols);
}

function decode(batch: Batch, protocols: readonly Protocol[]): DecodedCommand[] {
  const commands: DecodedCommand[] = [];
  const cursor = new CommandCursor(batch);
  while (cursor.next()) commands.push(decodeAt(cursor, protocols));
  return commands;
}

function decodeAt(cursor: CommandCursor, protocols: readonly Protocol[]): DecodedCommand {
  const { batch, position, sessionId, correlationId, principalId } = cursor;
  const { index, term } = batch;
  const time = new Date(batch.clusterTimeUs / 1000).toISOString();
  const { service, name: command, fields } = decodedMessageAt(batch.view, cursor.messageOffset, protocols);
  return { position, index, term, time, sessionId, correlationId, principalId, service, command, fields };
}

/** Describes the sender on one line. */
export function senderText({ sessionId, correlationId, principalId }: DecodedCommand): string {
  return `session ${sessionId} #${correlationId} principal ${principalId}`;
}

/** Formats a message as `exchange.CancelOrder {"orderId":17}`. */
export function messageText(service: string, name: string, fields: object): string {
  return `${service}.${name}${Object.keys(fields).length === 0 ? "" : ` ${shownJson(fields)}`}`;
}
