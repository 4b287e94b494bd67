import { randomBytes } from "node:crypto";
import { type AccessMessages, accessCodecs, Roles } from "@lockstep/domain/access/access-messages";
import { HttpClient } from "@lockstep/gateway/client/requests/http-client";
import { openSecretBox } from "@lockstep/host/node/files/key-file";
import type { Random } from "../../drawing/random.ts";
import { requestEncoder } from "../../drawing/request-encoder.ts";
import { checkView, type View } from "../../system/checkers/views.ts";
import type { AnyApi } from "../../system/system-cluster.ts";
import type { Cluster } from "../cluster.ts";
import { productWatches } from "../tortured-products.ts";
import type { UndoList } from "../undo-list.ts";
import { OPERATOR } from "./people.ts";
import { submit } from "./setup.ts";

const OPERATOR_ID = 200;
const CLIENT_TIMEOUT_MS = 60_000;
/** Time for a client to connect again after the longest pause between its attempts. */
const SETTLING_MS = 20_000;

export interface SignedKey {
  readonly key: string;
  readonly secret: string;
}

/** What a product needs to open clients at the gateways of a run. */
export interface WatchTools {
  readonly urls: readonly string[];
  readonly operator: HttpClient<AnyApi>;
  readonly random: Random;
  readonly undo: UndoList;
  /** Creates a trader with an API key. @param principalId above 200 */
  readonly addTrader: (principalId: number) => Promise<SignedKey>;
}

/** Clients that keep views from streams, and the commands that change what they see. */
export interface Watched {
  readonly views: readonly View[];
  /** Makes one change. It is called again and again during the run. */
  change(): Promise<void>;
}

/** Opens clients that the simulator cannot run; a product's `testing/torture/watch.ts` exports it as `watch`. */
export type Watch = (tools: WatchTools) => Promise<Watched>;

/** The products' views during a run, which the simulator's checker judges at its end. */
export class Watchers {
  private isChanging = false;
  private changing: Promise<unknown> = Promise.resolve();
  private readonly failures: string[] = [];

  private constructor(private readonly all: readonly Watched[]) {}

  get viewCount(): number {
    return this.all.flatMap(({ views }) => views).length;
  }

  static async open(cluster: Cluster, random: Random, undo: UndoList): Promise<Watchers> {
    const urls = cluster.members.map((nodeId) => cluster.urlOf(nodeId));
    const key = await addUser(cluster, OPERATOR_ID, Roles.Operator);
    const operator = new HttpClient<AnyApi>({ urls, timeoutMs: CLIENT_TIMEOUT_MS, ...key });
    const addTrader = (principalId: number): Promise<SignedKey> =>
      addUser(cluster, principalId, Roles.Trader);
    const all: Watched[] = [];
    for (const watch of productWatches) all.push(await watch({ urls, operator, random, undo, addTrader }));
    const watchers = new Watchers(all);
    undo.add("changes for the views", () => void (watchers.isChanging = false));
    return watchers;
  }

  start(): void {
    this.isChanging = true;
    const keepChanging = async (watched: Watched): Promise<void> => {
      while (this.isChanging) await watched.change();
    };
    this.changing = Promise.all(this.all.map(keepChanging)).catch(this.note);
  }

  async stop(): Promise<void> {
    this.isChanging = false;
    await this.changing;
  }

  /** Lists the views that differ from a fresh query. Call it when nothing changes any more. */
  async problems(): Promise<string[]> {
    const views = this.all.flatMap((watched) => watched.views);
    await Promise.all(views.map((view) => checkView(view, SETTLING_MS).catch(this.note)));
    return this.failures;
  }

  private readonly note = (error: unknown): void => void this.failures.push((error as Error).message);
}

/** Nodes that other machines can reach have no well-known development key, so the key goes through the native port. */
async function addUser(cluster: Cluster, principalId: number, roles: number): Promise<SignedKey> {
  const encode = requestEncoder<AccessMessages>(accessCodecs);
  const [keyId, secret] = [`torture-${principalId}`, randomBytes(32).toString("hex")];
  const encryptedSecret = openSecretBox(cluster.data).seal(keyId, Buffer.from(secret));
  const client = cluster.connect(1);
  await submit(client, OPERATOR, encode("CreatePrincipal", { principalId, roles, name: keyId, subject: "" }));
  await submit(client, OPERATOR, encode("CreateApiKey", { principalId, keyId, encryptedSecret }));
  cluster.disconnect(client);
  return { key: keyId, secret };
}
