import { createServer } from "node:http";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { Protocol } from "@lockstep/domain/contract/protocol";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import { type Application, hasKeys } from "@lockstep/host/application";
import { AnyRequest } from "../../drawing/any-request.ts";
import type { Random } from "../../drawing/random.ts";
import { checkChannels, streamsOf } from "../checkers/channels.ts";
import { checkView } from "../checkers/views.ts";
import { ANY_HOST } from "../runtime/network.ts";
import type { SystemScenario } from "../scenario.ts";
import { type AnyApi, SystemCluster } from "../system-cluster.ts";
import { trouble } from "../trouble.ts";
import type { World } from "../world.ts";

const USERS = 3;
const FATAL: readonly string[] = ["HALTED", "INTERNAL"];
/** Exceptions that the cluster has undone, and answers as it does a rejection: a sum that no longer fits its field, for example. */
const CONTAINED: readonly string[] = ["COMMAND_FAILED", "QUERY_FAILED"];

interface Request {
  readonly isCommand: boolean;
  readonly path: string;
  readonly fields: object;
}

/**
 * Sends an application random requests that its contracts allow, while every web server that its effects call fails now and
 * then. It needs no knowledge of the application, so it checks only what holds for all.
 */
export function servicesScenario(application: Application): SystemScenario {
  // Random commands of `access` would lock the users out.
  const protocols = application.protocols.filter(({ contract }) => contract.name !== "access");
  return {
    name: "services",
    async play(world) {
      serveAnyHost(world);
      const cluster = await SystemCluster.start(world, { application });
      const sent: Promise<void>[] = [];
      const answered: Request[] = [];
      const users = Array.from({ length: USERS }, () => {
        const random = world.newRandom();
        const client = cluster.connect({ key: "dev" });
        return async (): Promise<void> => {
          const request = drawRequest(random.pick(protocols), random);
          if (request !== undefined) {
            const { isCommand, path, fields } = request;
            const answer = isCommand ? client.command(path, fields) : client.query(path, fields);
            const onError = (error: unknown): void => judge(world, request, error as LockstepError);
            sent.push(answer.then(() => void answered.push(request), onError));
          }
          await world.sleep(random.exponential(150));
        };
      });
      await trouble([cluster], { users });
      await Promise.all(sent);
      world.count("requests with a reply", answered.length);
      await compareNodes(cluster, answered.filter(({ isCommand }) => !isCommand).slice(-5));
      if (!hasKeys(application)) return;
      const stranger = await cluster.addUser(4_000_000, []);
      const streams = streamsOf(application, ["1", "2"]);
      world.count("refused streams tried", await checkChannels(cluster.urls[0]!, stranger, streams));
    },
  };
}

/** @returns undefined if the contract has no request, or the drawn values do not fit a field's own format */
function drawRequest(protocol: Protocol, random: Random): Request | undefined {
  const { name: service, commands, queries } = protocol.contract;
  const names = [...Object.keys(commands), ...Object.keys(queries)];
  if (names.length === 0) return undefined;
  const name = random.pick(names);
  const message = protocol.named(name)!;
  const buffer = new MessageBuffer();
  try {
    message.encode(new AnyRequest(protocol.contract).of(undefined, name, random), buffer);
  } catch {
    return undefined; // A drawn value does not fit its field.
  }
  const bytes = buffer.copy();
  const fields = message.toJson(new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength), 0);
  return { isCommand: name in commands, path: `${service}.${kebab(name)}`, fields };
}

function judge(world: World, { path, fields }: Request, { code, message }: LockstepError): void {
  const detail = (): string => `${path} ${JSON.stringify(fields)}: ${message}`;
  world.check("no handler fails", !FATAL.includes(code), detail);
  world.count(CONTAINED.includes(code) ? `exceptions in ${path}` : "requests rejected");
}

/** Checks that every node answers queries from its own state as the leader does. */
async function compareNodes({ nodes, operator }: SystemCluster, queries: readonly Request[]): Promise<void> {
  const codeOf = (error: unknown): string => (error as LockstepError).code;
  for (const { url, name } of nodes) {
    const local = new HttpClient<AnyApi>({ urls: url, key: "dev" });
    for (const { path, fields } of queries) {
      await checkView({
        name: `${path} at ${name}`,
        kept: () => local.query(path, fields, { consistency: "local" }).catch(codeOf),
        fresh: () => operator.query(path, fields).catch(codeOf),
      });
    }
  }
}

/** Answers the HTTP requests of effects to any host: with an empty object, an error, late, or not at all. */
function serveAnyHost(world: World): void {
  const random = world.newRandom();
  for (const port of [80, 443]) {
    createServer((request, response) => {
      const status = random.pick([200, 200, 200, 200, 400, 429, 500, 0]);
      world.count("requests of effects");
      request.resume();
      setTimeout(() => {
        if (status === 0) request.socket.destroy();
        else response.writeHead(status, { "content-type": "application/json" }).end("{}");
      }, random.exponential(500));
    }).listen(port, ANY_HOST);
  }
}
