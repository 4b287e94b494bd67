// Before version 9, four frequent messages were written in an early version unless they had a later field. Replicas compare those bytes.
import type { Context } from "../../contract/context.ts";

/** Fields that make the difference. */
interface LaterFields {
  readonly clientOrderName?: unknown;
  readonly customFields?: string;
  readonly status?: number | undefined;
  readonly reason?: number | undefined;
  readonly rebateAmount?: number | undefined;
}

export function placedVersionOf({ clientOrderName }: LaterFields, { version }: Context): number {
  return clientOrderName === "" ? Math.min(version, 2) : version;
}

export function acceptedVersionOf(event: LaterFields, { version }: Context): number {
  const isShort = event.status === undefined && event.customFields === "" && event.clientOrderName === "";
  return isShort ? Math.min(version, 2) : version;
}

export function filledVersionOf(event: LaterFields, { version }: Context): number {
  return event.customFields === "" && event.rebateAmount === undefined ? Math.min(version, 2) : version;
}

export function amendedVersionOf(event: LaterFields, { version }: Context): number {
  return event.status === undefined && event.reason === undefined && event.clientOrderName === ""
    ? 1
    : version;
}
