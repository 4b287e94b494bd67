import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { repositoryRoot } from "../node/application-folder.ts";
import { WorkFolder } from "./work-folder.ts";

/** A clone of the committed files in a directory of its own, with this clone's installed packages and compiled code. */
export class CleanClone extends WorkFolder {
  static async make(): Promise<CleanClone> {
    const clone = new CleanClone();
    await clone.run("git", "clone", "--quiet", repositoryRoot, ".");
    const tracked = await clone.run("git", "ls-files", "package.json", "*/package.json");
    for (const manifest of tracked.trim().split("\n")) {
      await clone.copy(join(dirname(manifest), "node_modules")); // Some workspaces have versions of their own.
      if (manifest === "package.json") continue; // Its `dist` is the package, which another test may be writing.
      await clone.copy(join(dirname(manifest), "dist"));
    }
    return clone;
  }

  /** Links of workspaces then lead to the new clone. The sources are newer, so the compiler compares their contents. */
  private async copy(path: string): Promise<void> {
    if (existsSync(join(repositoryRoot, path))) await this.run("cp", "-a", join(repositoryRoot, path), path);
  }

  /** Starts three nodes of an application of the clone. */
  async start(name: string): Promise<void> {
    await this.run("npx", "tsc", "-b", `apps/${name}`, "apps/cli");
    await this.startNodes("", `apps/${name}/dist/main.js`);
  }
}
