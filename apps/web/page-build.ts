import { spawn } from "node:child_process";
import { createHash } from "node:crypto";
import {
  appendFileSync,
  existsSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { promisify } from "node:util";
import { gzip } from "node:zlib";
import { buildManual, manualSources } from "./manual-build.ts";
import { builtPage, packageFolder } from "./page-assets.ts";

/** Sources of the built page and the manual; the client package is bundled from its sources. */
const SOURCES = [
  join(packageFolder, "package.json"),
  join(packageFolder, "vite.config.ts"),
  join(packageFolder, "page"),
  ...["../../gateway", "../trading", "../theatre"].map((folder) => join(packageFolder, folder, "client")),
  join(packageFolder, "manual-build.ts"),
  ...manualSources,
];
const isNoSource = /^(dist|node_modules|test|examples)$/;
const STAMP = "sources";
/** Notice that the library's licence requires and its package lacks. */
const CHART_NOTICE = `
## Notice

TradingView Lightweight Charts™
Copyright (c) 2025 TradingView, Inc. https://www.tradingview.com/
`;

/**
 * Builds the page if it is missing or its sources have changed; takes a second or two.
 *
 * @throws PageBuildError with the bundler's message
 */
export async function buildPage(): Promise<void> {
  const stamp = hashOfSources();
  const stampPath = join(builtPage, STAMP);
  if (existsSync(stampPath) && readFileSync(stampPath, "utf8") === stamp) return;
  const fresh = `${builtPage}-${process.pid}`;
  try {
    await runBundler(fresh);
    appendFileSync(join(fresh, "licenses.txt"), CHART_NOTICE);
    await compressAssets(join(fresh, "assets"));
    buildManual(fresh);
    writeFileSync(join(fresh, STAMP), stamp);
    replaceFolder(builtPage, fresh);
  } finally {
    rmSync(fresh, { recursive: true, force: true });
  }
}

function hashOfSources(): string {
  const hash = createHash("sha256");
  for (const path of SOURCES.flatMap(filesIn)) hash.update(path).update(readFileSync(path));
  return hash.digest("hex");
}

/** Lists all files below a path, always in the same order; a file lists itself. */
function filesIn(path: string): string[] {
  if (statSync(path).isFile()) return [path];
  const names = readdirSync(path).filter((name) => !isNoSource.test(name));
  return names.toSorted().flatMap((name) => filesIn(join(path, name)));
}

/** Runs the bundler in its own process, so that the node does not keep its memory. */
function runBundler(outputFolder: string): Promise<void> {
  const bundler = join(dirname(createRequire(import.meta.url).resolve("vite/package.json")), "bin/vite.js");
  const child = spawn(
    process.execPath,
    [bundler, "build", "--config", join(packageFolder, "vite.config.ts"), "--outDir", outputFolder],
    // Settings of this process must not apply: in a test, the bundler would write the paths of the sources into the
    // page.
    {
      cwd: packageFolder,
      env: { ...process.env, NODE_ENV: "production" },
      stdio: ["ignore", "pipe", "pipe"],
    },
  );
  let output = "";
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding("utf8").on("data", (text: string) => (output += text));
  }
  return new Promise((resolve, reject) => {
    child.once("error", reject);
    child.once("close", (code) => (code === 0 ? resolve() : reject(new PageBuildError(output))));
  });
}

async function compressAssets(folder: string): Promise<void> {
  const compress = promisify(gzip);
  for (const name of readdirSync(folder)) {
    const path = join(folder, name);
    writeFileSync(`${path}.gz`, await compress(readFileSync(path), { level: 9 }));
  }
}

/**
 * Puts the new folder in place of the old one. Another process may do the same at the same time: the last one wins, and
 * both have built the same page.
 */
function replaceFolder(folder: string, fresh: string): void {
  const old = `${fresh}-old`;
  if (existsSync(folder)) renameSync(folder, old);
  renameSync(fresh, folder);
  rmSync(old, { recursive: true, force: true });
}

export class PageBuildError extends Error {
  override readonly name = "PageBuildError";
  readonly code = "PAGE_BUILD";

  constructor(output: string) {
    super(`building the page failed:\n${output.trim()}`);
  }
}
