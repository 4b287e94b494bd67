import {
  type Expression,
  type ObjectMethodProperty,
  type ObjectProperty,
  parseSync,
  type Program,
  type Span,
  Visitor,
} from "oxc-parser";
import { entryPointTable } from "../../apps/framework/tools/entry-points.ts";

/**
 * The libraries that each package may import, as CONTRIBUTING.md lists them; the first rule whose folder a file is in
 * is the file's rule. Which folder may import which is in apps/framework/tools/layers.ts.
 */
interface LibraryRule {
  readonly folder: string;
  /** A `*` at the end matches the rest. */
  readonly allowed: readonly string[];
}

const libraryRules: readonly LibraryRule[] = [
  { folder: "domain/", allowed: [] },
  { folder: "cluster/raft/", allowed: [] },
  { folder: "cluster/", allowed: ["node:*", "lmdb", "msgpackr", "ordered-binary", "@node-rs/crc32"] },
  { folder: "gateway/client/", allowed: [] },
  {
    folder: "gateway/",
    allowed: [
      "node:*",
      "fastify",
      "fastify-plugin",
      "@fastify/*",
      "@scalar/fastify-api-reference",
      "pino",
      "@prometheus-io/client",
      "@opentelemetry/api",
      "ws", // Types of the sockets that @fastify/websocket hands out.
    ],
  },
  {
    folder: "loadtest/",
    allowed: [
      "node:*",
      "autocannon",
      "commander",
      "fastify", // The baseline that HTTP is measured against.
      "hdr-histogram-js",
      "pg", // What a team would use instead.
      "playwright-core", // The browser in which the page is measured.
      "@nats-io/transport-node",
      "@redis/client",
      "ws",
    ],
  },
];

/** Files that must be a function of the log: no clock, no chance, no I/O, nothing that outlives a call. */
const deterministic: readonly string[] = [
  "domain/",
  "cluster/raft/",
  "cluster/state-machine/",
  "cluster/remote-services/link-",
  "cluster/remote-services/link.",
];

/** What a service is made of, wherever the application lies: `apps/examples/auction/auction-model.ts`. */
const deterministicInApps =
  /^apps\/(examples\/|framework\/|trading\/adapters\/)?[^/]+\/[^/]+-(contract|messages|service|model)\.ts$/;

/** And a service in one file, whatever its name. */
const isServiceInOneFile =
  /^import (.*\bdefineService\b.* from "@lockstep\/host\/service"|[^;]*\bdefineService\b[^;]* from "lockstep");$/m;

/** What those may import: each other and the domain, no library and nothing of the machine. */
const importedByServices: readonly string[] = ["apps/*", "domain/*", "host/index", "host/service"];
/** And of a service that they call, in a package of its own, what it is asked and answers. */
const calledService = /^@lockstep\/([^/]+)\/\1-(contract|messages)$/;

const bannedGlobals: ReadonlySet<string> = new Set([
  "Date",
  "performance",
  "setTimeout",
  "setInterval",
  "setImmediate",
  "queueMicrotask",
  "crypto",
  "Intl",
  "process",
  "WeakRef",
  "FinalizationRegistry",
]);

/** Their last bits differ between machines, or they read the machine's clock, locale or time zone rules. */
const bannedMembers: ReadonlySet<string> = new Set([
  "Temporal.Now",
  "Temporal.ZonedDateTime",
  ...["random", "exp", "expm1", "log", "log10", "log1p", "log2", "pow", "cbrt", "hypot"].map(
    (f) => `Math.${f}`,
  ),
  ...["sin", "cos", "tan", "asin", "acos", "atan", "atan2", "sinh", "cosh", "tanh"].map((f) => `Math.${f}`),
]);
const bannedMethods: ReadonlySet<string> = new Set([
  "localeCompare",
  "toLocaleString",
  "toLocaleLowerCase",
  "toLocaleUpperCase",
  // These read the machine's time zone rules.
  "toZonedDateTime",
  "toZonedDateTimeISO",
]);

/**
 * What a file does that the architecture forbids, one sentence each.
 * @param path relative to the repository, with forward slashes
 */
export function violations(path: string, source: string): string[] {
  const parsed = parseSync(path, source); // Its `program` is a tree that is built when it is read.
  const { module, errors } = parsed;
  if (errors.length > 0) return errors.map((error) => `${path}: ${error.message}`);

  const found: string[] = [];
  const at = (offset: number) => `${path}:${source.slice(0, offset).split("\n").length}`;

  const isInApp =
    deterministicInApps.test(path) || (!path.startsWith("loadtest/") && isServiceInOneFile.test(source));
  const rule = isInApp
    ? { folder: "a service in apps/", allowed: importedByServices }
    : libraryRules.find((candidate) => path.startsWith(candidate.folder));
  const requests = [
    ...module.staticImports.map((each) => each.moduleRequest),
    ...module.staticExports.flatMap((each) => each.entries.flatMap((entry) => entry.moduleRequest ?? [])),
  ];
  for (const request of requests) {
    const target = resolve(path, request.value);
    if (isInApp ? calledService.test(request.value) : isOfRepository(request.value)) continue;
    if (rule !== undefined && !rule.allowed.some((pattern) => matches(pattern, target))) {
      found.push(`${at(request.start)}: ${rule.folder} may not import ${request.value}`);
    }
  }

  if (!isInApp && !deterministic.some((prefix) => path.startsWith(prefix))) return found;
  const outside = isInApp ? effectFunctionsIn(parsed.program) : [];
  const ban = (offset: number, what: string): void => {
    if (outside.some(({ start, end }) => start <= offset && offset < end)) return;
    found.push(`${at(offset)}: ${what} in code that is a function of the log`);
  };
  for (const dynamic of module.dynamicImports) ban(dynamic.start, "import()");
  // A generated client is for callers outside; it is in the file of its messages and runs in no model.
  const holdsClient = path.endsWith("-messages.ts");
  const keys = new Set<number>();
  new Visitor({
    Property(node) {
      if (!node.computed && !node.shorthand) keys.add(node.key.start);
    },
    Identifier(node) {
      if (bannedGlobals.has(node.name) && !keys.has(node.start)) ban(node.start, node.name);
    },
    MemberExpression(node) {
      if (node.property.type !== "Identifier" || node.computed) return;
      const object = node.object.type === "Identifier" ? node.object.name : "";
      const member = `${object}.${node.property.name}`;
      if (bannedMembers.has(member)) ban(node.start, member);
      if (bannedMethods.has(node.property.name)) ban(node.start, node.property.name);
    },
    BinaryExpression(node) {
      // Powers of whole constants are exact; others may differ in the last bit.
      if (node.operator === "**" && !(isWhole(node.left) && isWhole(node.right))) ban(node.start, "**");
    },
    ForInStatement(node) {
      ban(node.start, "for … in, whose order is an accident,");
    },
    AwaitExpression(node) {
      if (!holdsClient) ban(node.start, "await");
    },
    FunctionDeclaration(node) {
      if (node.async && !holdsClient) ban(node.start, "an async function");
    },
    FunctionExpression(node) {
      if (node.async && !holdsClient) ban(node.start, "an async function");
    },
    ArrowFunctionExpression(node) {
      if (node.async && !holdsClient) ban(node.start, "an async function");
    },
  }).visit(parsed.program);
  return found;
}

type Member = ObjectProperty | ObjectMethodProperty;

/** Finds each `run` in the `effects` of a declaration: it is no handler. */
function effectFunctionsIn(program: Program): Span[] {
  const members = (node: Expression): Member[] =>
    node.type === "ObjectExpression" ? node.properties.filter((each) => each.type === "Property") : [];
  const named =
    (name: string) =>
    ({ key }: Member): boolean =>
      key.type === "Identifier" && key.name === name;
  const found: Span[] = [];
  new Visitor({
    ObjectExpression(node) {
      const effects = members(node)
        .filter(named("effects"))
        .flatMap(({ value }) => members(value));
      found.push(...effects.flatMap(({ value }) => members(value).filter(named("run"))));
    },
  }).visit(program);
  return found;
}

function isWhole(node: { readonly type: string; readonly value?: unknown }): boolean {
  return node.type === "Literal" && (typeof node.value === "bigint" || Number.isSafeInteger(node.value));
}

const isOfRepository = (specifier: string): boolean => /^(\.|@?lockstep(\/|$))/.test(specifier);

function matches(pattern: string, target: string): boolean {
  return pattern.endsWith("*") ? target.startsWith(pattern.slice(0, -1)) : target === pattern;
}

/** A path of this repository without its ending, or the specifier itself. */
function resolve(from: string, specifier: string): string {
  if (specifier in entryPointTable) return entryPointTable[specifier][0];
  if (/^@?lockstep\//.test(specifier)) return specifier.slice(specifier.indexOf("/") + 1);
  if (!specifier.startsWith(".")) return specifier;
  const parts = from.split("/").slice(0, -1);
  for (const part of specifier.replace(/\.ts$/, "").split("/")) {
    if (part === "..") parts.pop();
    else if (part !== ".") parts.push(part);
  }
  return parts.join("/");
}
