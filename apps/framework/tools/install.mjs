// First step of every build: installs the packages of the lock file if one of them is missing. It is plain
// JavaScript, because the compiler is among them.
import { spawnSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";

/** @typedef {{ version?: string, optional?: boolean, devOptional?: boolean }} Locked */

/** @type {(path: string) => { version?: string, engines?: { node?: string }, packages: Record<string, Locked> }} */
const readJson = (path) => JSON.parse(readFileSync(path, "utf8"));

/** @type {(entry: [folder: string, locked: Locked]) => boolean} */
function isMissing([folder, { version, optional, devOptional }]) {
  if (!folder.includes("node_modules/") || optional || devOptional) return false;
  const manifest = `${folder}/package.json`;
  return !existsSync(manifest) || (version !== undefined && readJson(manifest).version !== version);
}

// npm only warns of `engines`, and the errors of an older Node do not name the cause.
const needed = Number(readJson("package.json").engines?.node?.match(/\d+/)?.[0]);
if (parseInt(process.versions.node) < needed) {
  console.error(`This project needs Node ${needed} or later, and this is Node ${process.versions.node}.`);
  process.exit(1);
}

if (Object.entries(readJson("package-lock.json").packages).some(isMissing)) {
  console.error("Installing packages: this takes a minute, once.");
  const options = ["--no-save", "--include=dev", "--no-audit", "--no-fund", "--loglevel=error"];
  process.exitCode = spawnSync("npm", ["install", ...options], { stdio: ["ignore", 2, 2] }).status ?? 1;
}
await import("./link-package.mjs");
