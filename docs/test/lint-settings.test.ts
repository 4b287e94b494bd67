import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { expect, test } from "vitest";

const SOURCES = ["*.ts", "*.tsx", "*.js", "*.mjs", "*.css", "*.html"];

test.each([".oxlintrc.json", ".oxfmtrc.json"])("%s skips no source but generated ones", (settings) => {
  const { ignorePatterns } = JSON.parse(readFileSync(settings, "utf8")) as { ignorePatterns: string[] };
  // Both tools read their patterns as git does, and also obey .gitignore.
  const excluded = [
    "--exclude-per-directory=.gitignore",
    ...ignorePatterns.map((each) => `--exclude=${each}`),
  ];
  const args = ["ls-files", "--cached", "--ignored", ...excluded, "--", ...SOURCES];
  const skipped = execFileSync("git", args, { encoding: "utf8" }).split("\n").filter(existsSync);
  // The linter skips only fixtures of the CLI's tests, which a fork may have left out.
  expect(skipped.length).toBeGreaterThanOrEqual(existsSync("apps/cli/test/sbe-codecs.test.ts") ? 1 : 0);
  expect(skipped.filter((path) => !readFileSync(path, "utf8").startsWith("// Generated"))).toEqual([]);
});
