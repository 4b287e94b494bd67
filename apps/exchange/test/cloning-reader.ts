import { readFileSync } from "node:fs";
import { join } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { onTestFinished } from "vitest";
import { PageRunner } from "../../../docs/test/page-runner.ts";
import { WorkFolder } from "../../host/test/work-folder.ts";

/**
 * Prepares to follow a page that begins with `git clone`, in a folder that has nothing but the last commit as `upstream`.
 *
 * @param heading at which the page is cut into two `parts`
 */
export async function cloningReader(
  page: string,
  heading: string,
): Promise<{ folder: WorkFolder; reader: PageRunner; parts: string[] }> {
  const folder = new WorkFolder();
  for (const role of ["AUTHOR", "COMMITTER"]) {
    Object.assign(folder.env, { [`GIT_${role}_NAME`]: "Fork", [`GIT_${role}_EMAIL`]: "fork@example.org" });
  }
  await folder.run("git", "clone", "--quiet", repositoryRoot, "upstream");
  await folder.runIn("upstream", "git", "checkout", "--quiet", "-B", "main");
  const reader = await PageRunner.in(folder);
  onTestFinished(() => reader.stop().then(() => folder.remove()));
  const text = readFileSync(page, "utf8").replace("<this repository>", join(folder.directory, "upstream"));
  return { folder, reader, parts: text.split(`\n## ${heading}\n`) };
}
