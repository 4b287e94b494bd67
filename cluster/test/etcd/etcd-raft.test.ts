import { existsSync, readdirSync } from "node:fs";
import { basename, join } from "node:path";
import { externalData, missingData } from "@lockstep/test-kit/external-data";
import { afterAll, expect, test } from "vitest";
import { createChangeHandler } from "./change-handler.ts";
import { type Directive, readDirectives } from "./data-driven.ts";
import { createInteractionHandler } from "./interaction-handler.ts";
import { handleQuorum } from "./quorum-handler.ts";

/**
 * The core against the data-driven tests of etcd-io/raft. The lines of its logger are left out of the comparison. The
 * files are read where they lie; their expectations are never written.
 */
const folder = externalData("conformance/etcd-raft");

const handlers: Readonly<Record<string, () => (directive: Directive) => string>> = {
  quorum: () => handleQuorum,
  confchange: createChangeHandler,
  interaction: createInteractionHandler,
};

/** Scenarios of settings that this core does not have. */
const OTHER_RULES: readonly string[] = [
  "confchange_disable_validation.txt", // This core refuses a change that the configuration in force does not allow.
  "forget_leader_read_only_lease_based.txt", // It answers no read on the strength of a lease.
];

const files = Object.keys(handlers).flatMap((kind) => {
  const path = join(folder, kind);
  const names = existsSync(path) ? readdirSync(path).filter((name) => name.endsWith(".txt")) : [];
  return names
    .filter((name) => !OTHER_RULES.includes(name))
    .sort()
    .map((name) => ({ kind, name, path: join(path, name) }));
});

const totals = { directives: 0, passed: 0, failed: 0 };

// Stands in for the tests below when their data is absent.
test.for(files.length === 0 ? [folder] : [])(
  "etcd-io/raft: its data-driven scenarios",
  (_folder, { skip }) => {
    skip(!existsSync(folder), missingData(folder));
    expect(files, `there is nothing in ${folder}`).not.toEqual([]);
  },
);

test.each(files)("etcd-io/raft: $kind/$name", ({ kind, path }) => {
  const handle = handlers[kind]!();
  const graded = kind === "interaction" ? withoutLogLines : (text: string) => text;
  const directives = readDirectives(path);
  const failures: string[] = [];
  for (const directive of directives) {
    const printed = normalise(runOrExplain(handle, directive));
    totals.directives++;
    if (graded(printed) === graded(directive.expected)) {
      totals.passed++;
    } else {
      totals.failed++;
      failures.push(describeFailure(path, directive, printed));
    }
  }
  expect(failures.slice(0, 3).join("\n")).toBe("");
  expect(directives.length).toBeGreaterThan(0);
});

afterAll(() => {
  if (files.length === 0) return;
  const { directives, passed, failed } = totals;
  console.log(
    `etcd-raft: ${files.length} files, ${directives} directives, ${passed} passed, ${failed} failed`,
  );
});

/** A broken assertion in the core is a failure of this directive, not of the whole run. */
function runOrExplain(handle: (directive: Directive) => string, directive: Directive): string {
  try {
    return handle(directive);
  } catch (error) {
    return `threw ${error instanceof Error ? error.stack : String(error)}`;
  }
}

function normalise(text: string): string {
  return text === "" || text.endsWith("\n") ? text : `${text}\n`;
}

/** A command that prints nothing but log lines would have printed `ok` at a higher log level. */
function withoutLogLines(text: string): string {
  const lines = text.split("\n").filter((line) => !/^\s*(DEBUG|INFO|WARN|ERROR|FATAL) /.test(line));
  const rest = lines.join("\n").trim();
  return rest === "" ? "ok" : rest;
}

function describeFailure(path: string, directive: Directive, printed: string): string {
  const { line, command, arguments: args, expected } = directive;
  const words = args.map(({ key, values }) => (values.length > 0 ? `${key}=${values.join(",")}` : key));
  const title = `${basename(path)}:${line}: ${[command, ...words].join(" ")}`;
  return `${title}\n--- expected\n${expected}--- printed\n${printed}`;
}
