import { randomUUID } from "node:crypto";
import type {} from "@lockstep/gateway/access/authentication-plugin"; // app.authenticator
import type { Principal } from "@lockstep/gateway/access/authenticator";
import { isSessionId } from "@lockstep/gateway/access/browser-sessions";
import type { LimitedCaller } from "@lockstep/gateway/access/key-limits";
import type { Asset, LockstepApi } from "@lockstep/gateway/client";
import type { GatewayCluster } from "@lockstep/gateway/gateway-plugin";
import type { RouteReply } from "@lockstep/gateway/documentation/route-replies";
import { Problem, RejectedError } from "@lockstep/gateway/problem";
import type { SignatureKey } from "@lockstep/gateway/requests/idempotency";
import { retryDuringElection } from "@lockstep/gateway/requests/election-retry";
import type { FastifyRequest } from "fastify";
import { Role } from "@lockstep/host/index";
import type { CustomersApi, Replied } from "../api.ts";

type Commands = (CustomersApi & LockstepApi)["commands"];
type Queries = (CustomersApi & LockstepApi)["queries"];
export type Method = Replied<"customers.funding-methods">["methods"][number];

/** Typed requests of one caller, which wait for an election. */
export class Requests {
  constructor(
    private readonly cluster: GatewayCluster,
    private readonly caller: LimitedCaller | undefined,
  ) {}

  /** Sends a command that takes effect once. */
  send<Path extends keyof Commands>(
    path: Path,
    fields: Commands[Path]["fields"],
    idempotencyKey: string | SignatureKey = randomUUID(),
  ): Promise<Commands[Path]["reply"]> {
    return retryDuringElection(
      async () => (await this.cluster.send(this.caller, path, fields, idempotencyKey)).body as never,
    );
  }

  /** Sends a command that is safe to repeat, and so uses none of the caller's idempotency keys. */
  report<Path extends keyof Commands>(
    path: Path,
    fields: Commands[Path]["fields"],
  ): Promise<Commands[Path]["reply"]> {
    return retryDuringElection(
      async () => (await this.cluster.send(this.caller, path, fields)).body as never,
    );
  }

  ask<Path extends keyof Queries>(
    path: Path,
    fields: Queries[Path]["fields"],
  ): Promise<Queries[Path]["reply"]> {
    return retryDuringElection(
      async () => (await this.cluster.query(this.caller, path, fields)).body as never,
    );
  }

  /** @throws Problem for an asset without a funding method */
  async methodOf(assetId: number): Promise<Method & Asset> {
    const { methods } = await this.ask("customers.funding-methods", {});
    const method = methods.find((each) => each.assetId === assetId);
    const [asset] =
      method === undefined
        ? []
        : (await this.ask("accounts.assets", { afterId: assetId - 1, pageSize: 1 })).assets;
    if (asset?.assetId === assetId) return { ...method!, ...asset };
    throw new Problem("INVALID_PARAMETER", `Asset ${assetId} has no funding method.`, { field: "assetId" });
  }
}

/** Adds the gateway's word to a caller whom a route has checked, including the limits of its key. */
export const vouchedFor = ({ principalId, roles, limits }: Principal): LimitedCaller => ({
  principalId,
  roles: (limits?.roles ?? roles) | Role.Gateway,
});

/** @throws Problem SIGN_IN_AGAIN if the caller is a browser whose sign-in is not recent */
export async function checkFresh({ server, principal }: FastifyRequest): Promise<void> {
  const { keyId } = principal!;
  if (isSessionId(keyId)) await server.browserSessions!.checkFresh(keyId, server.authenticator.nowMs);
}

/** Returns undefined in place of these rejections. */
export async function unless<Answer>(
  codes: readonly string[],
  request: Promise<Answer>,
): Promise<Answer | undefined> {
  try {
    return await request;
  } catch (error) {
    if ((error instanceof RejectedError || error instanceof Problem) && codes.includes(error.code)) {
      return undefined;
    }
    throw error;
  }
}

/** Answers to well-formed requests while the extension is not activated yet, or removed. */
export const INACTIVE: readonly string[] = ["INVALID_MESSAGE", "UNKNOWN_SCHEMA"];

/** Describes a route for validation and for `/docs`. */
export function routeSchema(
  summary: string,
  description: string,
  reply: RouteReply,
  part: "body" | "querystring",
  required: object,
  optional: object = {},
): object {
  const fields = {
    type: "object",
    properties: { ...required, ...optional },
    required: Object.keys(required),
  };
  return {
    tags: ["customers"],
    operationId: `customers-${summary}`,
    summary,
    description,
    reply,
    [part]: { ...fields, additionalProperties: part !== "body" },
  };
}

export const ID = { type: "integer", minimum: 1, maximum: 4_294_967_294 } as const;
export const TEXT = { type: "string" } as const;
export const AMOUNT = {
  type: "integer",
  minimum: 0,
  maximum: Number.MAX_SAFE_INTEGER,
  description: "minor units of the asset",
} as const;
