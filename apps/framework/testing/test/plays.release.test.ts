import { spawn } from "node:child_process";
import { once } from "node:events";
import { basename } from "node:path";
import { expect, test } from "vitest";
import { NODE_FLAGS } from "../processes/program.ts";
import { hasModule, productFolders } from "../products.ts";

const examples = productFolders
  .filter((folder) => hasModule(folder, "testing/play"))
  .map((folder) => basename(folder));

/** Each kill costs a node's start. These four kill the leaders of both clusters. */
const SHORTER: Readonly<Record<string, readonly string[]>> = { atm: ["--kills", "4"] };

// The plays run one after the other, because their players act against a clock.
test.each(examples)(
  "npm run example -- %s: the play comes to its end, and nothing is wrong",
  async (name) => {
    const child = spawn(
      process.execPath,
      [...NODE_FLAGS, "apps/framework/testing/dist/plays/main.js", name, ...(SHORTER[name] ?? [])],
      {
        stdio: ["ignore", "pipe", "pipe"],
      },
    );
    let output = "";
    child.stdout.setEncoding("utf8").on("data", (text: string) => (output += text));
    child.stderr.setEncoding("utf8").on("data", (text: string) => (output += text));
    const [code] = (await once(child, "close")) as [number | null];
    if (code !== 0) throw new Error(`it ended with ${code}:\n${output}`);
    expect(output).toContain("good ");
  },
);
