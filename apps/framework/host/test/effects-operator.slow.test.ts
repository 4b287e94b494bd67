import { copyFileSync } from "node:fs";
import { join } from "node:path";
import { endProcesses, lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { command, query } from "@lockstep/test-kit/processes/node-request";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { hasBrowser, PageInBrowser } from "../../web/test/browser.ts";

describe.skipIf(!hasBrowser)("an operator of three nodes", () => {
  const data = makeDirectory();
  let cluster: PageInBrowser;
  beforeAll(async () => {
    cluster = await PageInBrowser.startCluster("apps/framework/host/test/spinner-node.mjs", ["--data", data]);
  });
  afterAll(async () => {
    await cluster.close();
    await endProcesses(); // Nodes outlive a killed launcher for a moment, and would write while their files are removed.
    await stopProcesses();
  });

  /** The CLI cannot load this application, and needs only the secret for these commands. */
  async function tool(...words: string[]): Promise<string> {
    const secrets = makeDirectory();
    copyFileSync(join(data, "client-secret"), join(secrets, "client-secret"));
    const { stdout, stderr } = await lockstep(...words, "--url", cluster.url, "--data", secrets);
    return stdout + stderr;
  }

  const http = async (path: string): Promise<unknown> => (await query(cluster.url, path)).body;

  test("finds an unknown outcome, retries it in the CLI, and abandons it in the web UI of a follower", async () => {
    await command(cluster.url, "spinner/compute", { milliseconds: 60_000 });
    await expect
      .poll(() => tool("status"), { timeout: 30_000 })
      .toContain("effect spinner.Spin: 1 waiting, 1 with an unknown outcome");
    const [, id] = /^ *(\d+) +spinner.Spin +unknown +1 .*no result within 4000 ms$/m.exec(
      await tool("effects"),
    )!;
    expect(await tool("effects", id!)).toContain('{"milliseconds":60000}');
    expect(await tool("effects", "99")).toMatch(/^.*no effect 99 is waiting: it may have ended.*\n$/);
    expect(await tool("effects", "--after", id!)).toContain("none of them matches");
    expect(await tool("effects", "abandon")).toContain("give an id, --kind or --unknown");
    expect(await tool("effects", "resume")).toContain("effects are not paused");
    expect(await tool("effects", "retry", id!)).toBe("retried: 1\n");

    const { leaderId, members } = (await http("cluster")) as {
      leaderId: number;
      members: { nodeId: number; gatewayUrl: string }[];
    };
    const address = `${members.find(({ nodeId }) => nodeId !== leaderId)!.gatewayUrl}/`;
    const page = await cluster.open("effects", { address });
    const row = page.getByRole("region", { name: "Pending effects" }).getByRole("listitem");
    await row.getByText("outcome unknown").waitFor();
    expect(await row.innerText()).toContain("Last failure: no result within 4000 ms");
    await row.getByRole("button", { name: "Abandon" }).click();
    await row.getByRole("button", { name: "Abandon permanently?", disabled: false }).click();
    await page.getByText("Abandoned 1 effect.").waitFor();
    await page.getByText("No pending effects.").waitFor();
    expect(await http("spinner/last")).toEqual({ report: expect.stringContaining("abandoned by principal") });
  });
});
