import { Holdings } from "@lockstep/domain/contract/values/shares";
import type { FastifyPluginAsync, FastifyRequest, onRequestHookHandler, RouteOptions } from "fastify";
import type { AuthenticationHook } from "../gateway-plugin.ts";
import { connectionOf } from "../http/connection-of.ts";
import { parseBody } from "../http/json-body.ts";
import type { GatewayLimits } from "../limits.ts";
import { Problem } from "../problem.ts";
import { sharedPlugin } from "../shared-plugin.ts";
import { lackOfRole } from "./route-access.ts";

/**
 * Bounds what a body costs before its sender is known, by the access that its route declares:
 *
 * - A public route takes only a small body.
 * - A route with a credential reads a larger one only if the headers name a valid key or session with a role for it. A
 *   signature covers the body, so it is checked when that has arrived.
 * - The body is parsed after these checks. Where the handler verifies a proof of its own, it is parsed when the handler reads it.
 */
export const bodyAdmission: FastifyPluginAsync<{ readonly limits: GatewayLimits }> = sharedPlugin(
  async (app, { limits }) => {
    const anonymousBytesMax = Math.min(limits.anonymousBodyBytesMax, limits.bodyBytesMax);
    let uploads = 0;
    const uploadsByAddress = new Holdings<string>();

    const countUpload: onRequestHookHandler = (request, reply, done) => {
      // A response that has closed does not close again.
      if (!mayExceed(request, limits.bodyBytesMax) || request.raw.destroyed) return done();
      // The sender has only named a key so far, so one address gets only half of the places.
      const address = connectionOf(request);
      if (uploads >= limits.uploadsMax || 2 * uploadsByAddress.of(address) >= limits.uploadsMax) {
        return done(new Problem("OVERLOADED", TOO_MANY_UPLOADS));
      }
      uploads++;
      uploadsByAddress.add(address, 1);
      const { socket } = request.raw;
      const release = (): void => {
        uploads--;
        uploadsByAddress.add(address, -1);
        reply.raw.off("close", release);
        socket.off("close", release);
      };
      reply.raw.on("close", release);
      socket.on("close", release); // A pipelined request's response may never get the socket.
      done();
    };

    function keyCheckOf({ config = {} }: RouteOptions): AuthenticationHook | undefined {
      const {
        access,
        authenticate,
        checkKey = authenticate === undefined ? app.checkKey : undefined,
      } = config;
      const requirement = typeof access === "object" && "right" in access ? access : undefined;
      if (checkKey === undefined || (access !== "caller" && requirement === undefined)) return undefined;
      return (request, reply, done) => {
        if (!mayExceed(request, anonymousBytesMax)) return done();
        checkKey(request, reply, (error) => {
          const refusal = error ?? (requirement && lackOfRole(requirement, request.principal!));
          request.principal = undefined; // It is not proven yet.
          done(refusal);
        });
      };
    }

    app.addHook("onRoute", (route) => {
      if ([route.method].flat().every((method) => method === "GET" || method === "HEAD")) return;
      const { access } = route.config ?? {};
      if (access === "public") route.bodyLimit ??= anonymousBytesMax;
      const takesUploads = (route.bodyLimit ?? 0) > limits.bodyBytesMax;
      const beforeReading = [keyCheckOf(route) ?? [], takesUploads ? countUpload : []].flat();
      route.onRequest = [...[route.onRequest ?? []].flat(), ...beforeReading];
      const hasOwnProof = typeof access === "object" && "verifiedBy" in access;
      if (hasOwnProof && route.schema?.body === undefined) return;
      route.preValidation = [...[route.preValidation ?? []].flat(), parseBody];
    });
  },
);

/** A body in chunks does not announce its length. */
function mayExceed({ headers }: FastifyRequest, bytesMax: number): boolean {
  return Number(headers["content-length"]) > bytesMax || headers["transfer-encoding"] !== undefined;
}

const TOO_MANY_UPLOADS = "Too many uploads are under way. Nothing was applied; retry after a moment.";
