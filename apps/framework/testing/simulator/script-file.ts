import { existsSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { productFolders } from "../products.ts";
import { SCRIPT_FORMAT, type TroubleScript } from "./faults/trouble-action.ts";
import { parseJson } from "@lockstep/domain/contract/wire/json/parse-json";
import { readTextFile } from "@lockstep/host/node/files/text-file";
import { WORKLOADS } from "./workloads/workloads.ts";

/** The file is not a script of this build's format. */
export class ScriptFileError extends Error {
  override readonly name = "ScriptFileError";
  readonly code = "SCRIPT_FILE";
}

/** @throws ScriptFileError; the system's error when it cannot be read */
export function readScript(path: string): TroubleScript {
  let script: Partial<TroubleScript> | null;
  try {
    script = parseJson(readTextFile(path)) as Partial<TroubleScript> | null;
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    throw new ScriptFileError(`${path} is not JSON: ${error.message}`);
  }
  if (script?.format !== SCRIPT_FORMAT || !Array.isArray(script.actions)) {
    throw new ScriptFileError(
      `${path} is not a script of format ${SCRIPT_FORMAT}: create one with --seed S --record FILE`,
    );
  }
  if (WORKLOADS[script.service ?? ""] === undefined) {
    throw new ScriptFileError(
      `${path} is of service ${script.service}: there are ${Object.keys(WORKLOADS).join(", ")}`,
    );
  }
  return script as TroubleScript;
}

/** Writes one action per line, which is readable and gives small diffs. */
export function writeScript(path: string, { actions, ...head }: TroubleScript): void {
  const lines = actions.map((action) => `    ${JSON.stringify(action)}`);
  const top = JSON.stringify(head, undefined, 2).slice(0, -2);
  writeFileSync(path, `${top},\n  "actions": [\n${lines.join(",\n")}\n  ]\n}\n`);
}

/** Lists the scripts that once found a defect, those of the products last; they lie beside the sources. */
export function regressionPaths(): readonly string[] {
  const own = join(repositoryRoot, "apps/framework/testing/simulator/regressions");
  return [own, ...productFolders.map((folder) => join(folder, "testing/regressions"))]
    .filter((folder) => existsSync(folder))
    .flatMap((folder) =>
      readdirSync(folder)
        .toSorted()
        .map((name) => join(folder, name)),
    )
    .filter((path) => path.endsWith(".json"));
}
