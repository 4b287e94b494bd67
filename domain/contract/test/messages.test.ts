import { readdirSync, readFileSync } from "node:fs";
import { basename, dirname, join } from "node:path";
import { describe, expect, test } from "vitest";
import type { Contract } from "../contract.ts";
import { generateMessages, generateXml } from "../generator/generate.ts";

/**
 * Generates the codecs of every `*-contract.ts` of domain and applications, and compares them with the
 * checked-in files. `npm run generate` writes these.
 */
const root = join(import.meta.dirname, "../../..");
const contractFiles = ["domain", "apps"].flatMap(
  (folder) =>
    readdirSync(join(root, folder), { recursive: true, encoding: "utf8" })
      .filter((path) => path.endsWith("-contract.ts") && !/(^|\/)(node_modules|dist)\//.test(path))
      .map((path) => `${folder}/${path}`)
      .filter((path) => !/^domain\/contract\/(?!test\/)/.test(path)), // Makes contracts, and has none.
);

const baseOf = (file: string): string => join(root, file.replace(/-contract\.ts$/, ""));
const isGenerated = (file: string): boolean =>
  readFileSync(`${baseOf(file)}-messages.ts`, "utf8").startsWith("// Generated");

describe("generated files are fresh", () => {
  test.each(contractFiles.filter(isGenerated))("messages of %s", async (file) => {
    const [contractName, contract] = await contractIn(join(root, file));
    const imports = { runtime: runtimeOf(file), contract: `./${basename(file)}`, contractName };
    await expect(generateMessages(contract, imports)).toMatchFileSnapshot(`${baseOf(file)}-messages.ts`);
  });

  // Schemas are for programs in other languages; examples and tests need none.
  test.each(contractFiles.filter((file) => !/\/(examples|test)\//.test(file)))(
    "schema of %s",
    async (file) => {
      const [, contract] = await contractIn(join(root, file));
      // A service that `create` has made keeps its schema as `lockstep generate` writes it.
      const note = file.startsWith("domain/")
        ? `\n<!-- Written by npm run generate from ${basename(file)}. Do not edit. -->\n`
        : "\n";
      await expect(generateXml(contract).replace("\n", note)).toMatchFileSnapshot(`${baseOf(file)}.sbe.xml`);
    },
  );
});

test("every contract has a schema id of its own, so that no service takes another one's messages", async () => {
  const served = contractFiles.filter((file) => !file.includes("/test/"));
  const exported = await Promise.all(served.map((file) => contractIn(join(root, file))));
  const contracts = exported.map(([, contract]) => contract);
  const taken = contracts.filter(({ schemaId, name }, at) =>
    contracts.slice(0, at).some((other) => other.schemaId === schemaId && other.name !== name),
  );
  expect(taken.map(({ schemaId, name }) => `${name} has ${schemaId}, which is taken`)).toEqual([]);
});

/** Module with the helpers of generated code. */
function runtimeOf(file: string): string {
  if (file.startsWith("apps/")) return "@lockstep/domain/contract/runtime";
  return `${"../".repeat(dirname(file).split("/").length - 1)}contract/runtime.ts`;
}

/** Finds the one contract that a file exports, with its name there. */
async function contractIn(path: string): Promise<[string, Contract]> {
  const exported: Record<string, unknown> = await import(path);
  const contracts = Object.entries(exported).filter(
    (entry): entry is [string, Contract] =>
      typeof entry[1] === "object" && entry[1] !== null && "schemaId" in entry[1],
  );
  expect(contracts, `${path} exports one contract`).toHaveLength(1);
  return contracts[0]!;
}
