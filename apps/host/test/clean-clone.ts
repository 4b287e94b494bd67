import { cpSync, existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { repositoryRoot } from "../node/application-folder.ts";
import { WorkFolder } from "./work-folder.ts";

/** A clone of the committed files in a directory of its own, with this clone's installed packages. */
export class CleanClone extends WorkFolder {
  static async make(): Promise<CleanClone> {
    const clone = new CleanClone();
    await clone.run("git", "clone", "--quiet", repositoryRoot, ".");
    const tracked = await clone.run("git", "ls-files", "package.json", "*/package.json");
    for (const manifest of tracked.trim().split("\n")) {
      const packages = join(dirname(manifest), "node_modules"); // Some workspaces have versions of their own.
      if (!existsSync(join(repositoryRoot, packages))) continue;
      cpSync(join(repositoryRoot, packages), join(clone.directory, packages), {
        recursive: true,
        verbatimSymlinks: true, // Links of workspaces lead to the new clone.
      });
    }
    return clone;
  }

  /** Starts three nodes of an application of the clone. */
  async start(name: string): Promise<void> {
    await this.run("npx", "tsc", "-b", `apps/${name}`, "apps/cli");
    await this.startNodes("", `apps/${name}/dist/main.js`);
  }
}
