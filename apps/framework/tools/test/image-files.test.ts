import { execFileSync } from "node:child_process";
import { cpSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import { writeImage } from "../image/image-files.ts";

afterEach(stopProcesses);

const SECRETS = [
  "secrets/client-secret",
  "operator.key",
  "node-1/key.pem",
  "password.txt",
  "stripe-key",
  "apps/cli/api-keys.secret",
];
const NEEDED = {
  LICENSE: {},
  "package.json": { workspaces: ["apps/*"], devDependencies: { compiler: "1" } },
  "apps/cli/package.json": { name: "@lockstep/cli", dependencies: { store: "1" } },
  "apps/cli/dist/main.js": {},
  "apps/cli/cli.numbers.json": {},
  "node_modules/lockstep/package.json": {},
  "node_modules/store/package.json": { dependencies: { codec: "2" }, optionalDependencies: { mac: "1" } },
  "node_modules/store/node_modules/codec/package.json": {},
};

function cloneWith(files: Record<string, object>): string {
  const root = makeDirectory();
  for (const [path, content] of Object.entries(files)) {
    mkdirSync(dirname(join(root, path)), { recursive: true });
    writeFileSync(join(root, path), JSON.stringify(content));
  }
  return root;
}

test("the image has compiled code and its libraries, but no secrets, sources or development tools", () => {
  const others = [
    ...SECRETS,
    "apps/cli/program.ts",
    "node_modules/compiler/package.json",
    "node_modules/codec/package.json",
  ];
  const image = makeDirectory();
  writeImage(cloneWith({ ...NEEDED, ...Object.fromEntries(others.map((path) => [path, {}])) }), image);
  const needed = [...Object.keys(NEEDED), "node_modules/.bin/lockstep", "node_modules/@lockstep/cli/dist"];
  expect([...needed, ...others].filter((path) => existsSync(join(image, path)))).toEqual(needed);
});

test("a library that is not installed fails the build, not the node", () => {
  const root = cloneWith({
    ...NEEDED,
    "node_modules/store/package.json": { name: "store", dependencies: { gone: "1" } },
  });
  expect(() => writeImage(root, makeDirectory())).toThrow("store needs gone, which is not installed");
});

test("Docker sees all that npm's installation runs", () => {
  const patterns = readFileSync("docs/deploy/Dockerfile.dockerignore", "utf8").match(/(?<=^!).+/gm)!;
  const args = ["ls-files", ...patterns.map((pattern) => `:(glob)${pattern}`), ":!*.ts", ":!*.tsx", ":!docs"];
  const seen = execFileSync("git", args, { encoding: "utf8" }).trim().split("\n");
  const cwd = makeDirectory();
  for (const path of seen.filter((each) => existsSync(each))) cpSync(path, join(cwd, path));
  mkdirSync(join(cwd, "node_modules/@lockstep"), { recursive: true });
  execFileSync("npm", ["run", "prepare"], { cwd });
  expect(existsSync(join(cwd, "node_modules/lockstep/package.json"))).toBe(true);
});

test.each([".gitignore", "apps/framework/host/tools/create/project/gitignore"])(
  "%s covers the secrets that the manual's commands write",
  (path) => {
    const cwd = makeDirectory();
    execFileSync("git", ["init", "--quiet"], { cwd });
    const args = ["-c", `core.excludesFile=${join(process.cwd(), path)}`, "check-ignore", ...SECRETS];
    expect(execFileSync("git", args, { cwd, encoding: "utf8" }).trim().split("\n")).toEqual(SECRETS);
  },
);
