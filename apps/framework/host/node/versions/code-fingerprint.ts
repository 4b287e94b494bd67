import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { type Application, servicesModuleOf } from "../../application.ts";
import { isInstalled, repositoryRoot } from "../application-folder.ts";
import { isOfPackage } from "./package-contracts.ts";

/**
 * Code outside the application's folder that shapes its answers: the services that come with Lockstep, and their
 * caller.
 */
const SHARED_FOLDERS = (
  isInstalled ? ["dist/domain", "dist/cluster/state-machine"] : ["domain/dist", "cluster/dist/state-machine"]
).map((folder) => join(repositoryRoot, folder));

const PACKAGED_EXTENSIONS: ReadonlySet<string> = new Set(["customers", "webhooks"]);

/**
 * Identifies the compiled code behind an application's answers, in 16 hexadecimal digits: other code may answer
 * differently. A commit does not identify it while changed files are uncommitted.
 */
export function codeFingerprintOf(application: Application): string {
  const own = dirname(fileURLToPath(servicesModuleOf(application).url));
  const hash = createHash("sha256");
  for (const folder of [own, ...SHARED_FOLDERS].filter((each) => existsSync(each))) {
    for (const path of modulesIn(folder)) hash.update(`${path}\0`).update(readFileSync(join(folder, path)));
  }
  return hash.digest("hex").slice(0, 16);
}

/** True if a service is the application's own, or a fork. Its code may read the environment or a file when it is loaded. */
export function hasOwnRules({ protocols }: Application): boolean {
  return protocols.some(({ contract }) => !isOfPackage(contract) && !PACKAGED_EXTENSIONS.has(contract.name));
}

function modulesIn(folder: string, path = ""): string[] {
  return readdirSync(join(folder, path), { withFileTypes: true })
    .toSorted((one, other) => (one.name < other.name ? -1 : 1))
    .flatMap((entry) => {
      const name = join(path, entry.name);
      if (!entry.isDirectory()) return /\.m?js$/.test(name) ? [name] : [];
      return ["node_modules", "test"].includes(entry.name) ? [] : modulesIn(folder, name);
    });
}
