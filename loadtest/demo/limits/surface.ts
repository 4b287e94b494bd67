import type { FeedChannel } from "@lockstep/gateway/feed/feed";
import type { DeclaredRoute } from "@lockstep/gateway/access/route-access";
import { application } from "@lockstep/exchange/application";
import { startApplicationNode } from "@lockstep/host/application-node";
import { parseOptions } from "@lockstep/host/node/options/option-parser";
import type { NodeOptions } from "@lockstep/host/node/options/options";

/** What a node serves beside the requests and channels of its contracts. */
export interface Surface {
  readonly routes: readonly DeclaredRoute[];
  readonly feed: readonly Pick<FeedChannel, "name" | "subject" | "options">[];
}

/** Starts a node with these arguments in this process, to ask its gateway. The API documents lack the pages. */
export async function surfaceOf(args: readonly string[], data: string): Promise<Surface> {
  const argv = ["node", "main.js", "--node=1", "--no-demo", `--data=${data}`, ...args];
  const options = parseOptions(application, argv).options as NodeOptions;
  const node = await startApplicationNode(application, {
    ...options,
    port: 0,
    clientPort: 0,
    logLevel: "silent",
  });
  try {
    const { app } = node.gateway;
    return {
      routes: app.declaredRoutes.filter(({ method }) => method !== "HEAD"),
      feed: await app.feed.channels(),
    };
  } finally {
    await node.stop();
  }
}

/** Fills in a route's parameters. @param ids their values by name, such as `showId` for `/shows/:id`; any other is 1 */
export function pathOf({ url }: DeclaredRoute, ids: Readonly<Record<string, number>> = {}): string {
  const named = url.replaceAll(/(\w+)s\/:id\b/g, "$1s/:$1Id");
  return named.replaceAll(/:(\w+)|\*/g, (_all, name: string) => `${ids[name] ?? 1}`);
}

/** True if a status says that the node has failed. The time machine gives up a replay after 30 s by design, with 504. */
export function isFailure(url: string, status: number): boolean {
  return status >= 500 && !(status === 504 && url.includes("/v1/past/"));
}
