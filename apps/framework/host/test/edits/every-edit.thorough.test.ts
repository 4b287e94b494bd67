import { join } from "node:path";
import { pathToFileURL } from "node:url";
import {
  encodeEffectReport,
  encodeTimePassed,
  Verdict,
} from "@lockstep/cluster/state-machine/system-messages";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { EXTENSION_MEMBERS } from "@lockstep/domain/contract/services/extensions/extension-declaration";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { RequestRights } from "@lockstep/gateway/access/request-rights";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, test } from "vitest";
import type { Application } from "../../application.ts";
import { defineExtension, Role } from "../../extension.ts";
import { accounts, defineApplication } from "../../features.ts";
import { declaredServicesOf, isDraft } from "../../node/versions/declared-services.ts";
import { releaseRefusal } from "../../node/versions/edit-check.ts";
import { keepNumbers } from "../../node/versions/numbers-file.ts";
import { numberRefusal } from "../../node/versions/stated-version.ts";
import { club, declarationOf, ID, samples, type Source, used } from "./club.ts";
import { Deployment } from "./deployment.ts";
import { applyEdit, edits, type Kind, kinds } from "./edits.ts";
import { shop } from "./shop.ts";

/*
 * After any edit, a node either keeps the past exactly and behaves as before until activation, or refuses to start and names the
 * edit and its remedy.
 */

/** Members that declare nothing which is stored or sent. Those that steer an edit are tried with the edits. */
const NO_KIND = [
  "name",
  "renamedFrom",
  "doc",
  "module",
  "partitions",
  "apiGroups",
  "beforeEncryption", // It runs before the log, which has only its results.
  "version",
  "oldestVersion",
  "dropped",
  "immediate",
];
const operator = { principalId: 1, roles: Role.Operator };
const member = { principalId: 2, roles: Role.Trader };

test("every member of a declaration has a row of edits", () => {
  const edited = new Set(Object.values(kinds).map(({ at }) => at.split(".")[0]));
  expect([...edited, ...NO_KIND].sort()).toEqual([...EXTENSION_MEMBERS, "hooks"].sort());
});

test("every edit is held back until its activation, or refused by name", async () => {
  const module = pathToFileURL(join(makeDirectory(), "club.js")).href;
  keepNumbers(build(club(), module), false);
  const released = build(club(), module);
  const untouched = await deployed(released, false);
  const expected = [play(untouched, club()), play(untouched, club())];
  await untouched.stop();

  const rows = [["", ...Object.keys(edits)]];
  for (const [name, kind] of Object.entries(kinds)) {
    const row = [name];
    for (const [editName, edit] of Object.entries(edits)) {
      const source = club();
      const outcomes = new Set<string>();
      const edited = applyEdit(source, kind, edit) ? numberedBuild(source, module) : undefined;
      for (const hasSnapshots of edited === undefined ? [] : [false, true]) {
        const trial = { kind, source, released, edited: edited!, expected, hasSnapshots };
        outcomes.add(await outcomeOf(trial).catch((error: Error) => `FAILS: ${editName}: ${error.message}`));
      }
      row.push([...outcomes].join(" / "));
    }
    rows.push(row);
  }
  expect(
    rows.flatMap(([name, ...cells]) =>
      cells.filter((cell) => cell.includes("FAILS")).map((cell) => `${name} ${cell}`),
    ),
  ).toEqual([]);
  const widths = rows[0]!.map((_, at) => Math.max(...rows.map((row) => row[at]!.length)));
  const lines = rows.map((row) =>
    row
      .map((cell, at) => cell.padEnd(widths[at]!))
      .join(" | ")
      .trimEnd(),
  );
  await expect(`${lines.join("\n")}\n${LEGEND}`).toMatchFileSnapshot("outcomes.txt");
});

const LEGEND = `
same       No new version, and everything is as before. The edit can be undone.
version    As before until the activation, and can be undone until then. Afterwards, the old build is refused.
refused    The comparison of the declarations refuses the release and the start.
dropped    Refused likewise, but the node starts once the part is listed as dropped.
immediate  The same with the list immediate.
replay     The replay at the start refuses the build.
unseen     Nothing in the log that the node keeps has run the changed code, so only a version holds it back.
A / B      Without snapshots, and with a log that is trimmed to them.
`;

interface Trial {
  readonly kind: Kind;
  readonly source: Source;
  readonly released: Application;
  readonly edited: Application;
  /** What the released build shows in its next two rounds. */
  readonly expected: readonly Seen[];
  readonly hasSnapshots: boolean;
}

async function outcomeOf(trial: Trial): Promise<string> {
  const node = await deployed(trial.released, trial.hasSnapshots);
  try {
    const refusal = await refusalOf(node, trial.edited);
    return await (refusal === undefined ? afterInstall(node, trial) : afterRefusal(node, trial, refusal));
  } finally {
    await node.stop();
  }
}

async function afterInstall(
  node: Deployment,
  { kind, source, released, edited, expected, hasSnapshots }: Trial,
): Promise<string> {
  const [service] = declaredServicesOf(edited);
  expect(releaseRefusal(service!)).toBeUndefined();
  const seen = play(node, source);
  expect(seen.commands).toEqual(expected[0]!.commands);
  if (JSON.stringify(seen.queries) !== JSON.stringify(expected[0]!.queries)) {
    expect(kind.at).toMatch(/^queries/); // No log has queries.
    return "unseen";
  }
  if (hasSnapshots) node.snapshot();
  await node.start(released);
  expect(play(node, club())).toEqual(expected[1]);
  if (!isDraft(service!)) return "same";

  await node.start(edited);
  node.activate();
  await survivesRestart(node, source, hasSnapshots);
  expect(await refusalOf(node, released)).toMatchObject({ code: "DRAFT_CHANGED" });
  return "version";
}

async function afterRefusal(node: Deployment, trial: Trial, { code, message }: Refusal): Promise<string> {
  const { source, released, edited, expected, hasSnapshots } = trial;
  await node.start(released);
  expect(play(node, club())).toEqual(expected[0]);
  if (code === "ANSWERS_DIFFER") {
    expect(message).toMatch(/(to club\.\w+|exists only from version 2).*under a version/s);
    return "replay";
  }
  expect(message).toMatch(/of club:\n {2}\S+ .+\n {4}[A-Z]/);
  expect(releaseRefusal(declaredServicesOf(edited)[0]!)?.code).toBe(code);
  const offered = (list: string): string[] =>
    [...message.matchAll(new RegExp(`${list}: \\["(.+)"]`, "g"))].map(([, path]) => path!);
  const accepted = { ...source, dropped: offered("dropped"), immediate: offered("immediate") };
  const again = await refusalOf(node, build(accepted, edited.module));
  if (again !== undefined) {
    expect(["ANSWERS_DIFFER", "UNSAFE_EDIT"]).toContain(again.code);
    return "refused";
  }
  node.activate();
  await survivesRestart(node, source, hasSnapshots);
  return accepted.dropped.length > 0 ? "dropped" : "immediate";
}

async function survivesRestart(node: Deployment, source: Source, hasSnapshots: boolean): Promise<void> {
  play(node, source);
  if (hasSnapshots) node.snapshot();
  const hashes = (): unknown[] => [node.machine.stateHash(), node.machine.storedDigest];
  const before = hashes();
  await node.start(node.application);
  expect(hashes()).toEqual(before);
}

type Refusal = Error & { readonly code: string };

function refusalOf(node: Deployment, application: Application): Promise<Refusal | undefined> {
  return node.start(application).then(
    () => undefined,
    (error: Refusal) => error,
  );
}

/** Follows the advice to write the next number, if the edit gets it. */
function numberedBuild(source: Source, module: string): Application {
  const [service] = declaredServicesOf(build(source, module));
  if (numberRefusal(service!)?.message.includes("write version: 2")) source["version"] = 2;
  return build(source, module);
}

function build(source: Source, module: string): Application {
  const extension = defineExtension(shop, { name: "club", doc: "A club.", module, ...declarationOf(source) });
  return defineApplication({ name: "venue", description: "", module, features: [accounts, shop, extension] });
}

/** Returns a node whose past has used every part, and which has timers, effects and an order pending. */
async function deployed(application: Application, hasSnapshots: boolean): Promise<Deployment> {
  const node = new Deployment();
  await node.start(application);
  node.activate();
  node.command(operator, encoded(node, "CreateAsset", { code: "EUR", decimals: 2 }));
  for (const ownerPrincipalId of [1, 2]) {
    node.command(operator, encoded(node, "OpenAccount", { ownerPrincipalId }));
  }
  node.command(operator, encoded(node, "Deposit", { accountId: 1, assetId: 1, amount: 1_000 }));
  for (let round = 0; round < 2; round++) {
    play(node, club());
    if (hasSnapshots) node.snapshot();
  }
  return node;
}

/** All that clients and other nodes can see. */
interface Seen {
  readonly commands: unknown[];
  readonly queries: unknown[];
}

/** Ends what is pending, and sends each request of the active version, with and without its first field. */
function play(node: Deployment, source: Source): Seen {
  const { machine, application } = node;
  const { service, version } = machine.services.all.at(-1)!;
  const seen: Seen = { commands: [], queries: [] };
  const known = (parts: Source): Source =>
    Object.fromEntries(used(parts, version).filter(([, each]) => version > 1 || each[ID as never] < 9));
  const requests = (parts: Source): Uint8Array[] =>
    Object.entries(known(parts)).flatMap(([name, { fields }]) => {
      const values = Object.entries({
        ...samples(known(fields), machine.appliedPosition, version),
        ...("tier" in fields && { tier: "gold", perks: ["pool"] }),
      });
      return [values, values.slice(1)].map((given) => encoded(node, name, Object.fromEntries(given)));
    });
  const ask = (query: Uint8Array): string =>
    machine.query(viewOf(query), 0, query.length, member.principalId, member.roles).join();

  node.system(encodeTimePassed(), 10);
  for (const { id: effectId, name, reports } of Array.from(machine.effects)) {
    const kind = service.effectKinds!.get(name);
    if (kind === undefined) continue;
    const data = kind.encodeResult(
      samples(source["effects"][kind.declaredName].result, effectId, version),
      version,
    );
    node.system(
      encodeEffectReport({ effectId, number: reports, verdict: Verdict.Succeeded, delayMs: 0, data }),
    );
  }
  const rights = new RequestRights(
    application.protocols,
    (schemaId) => machine.services.olderVersions?.[schemaId],
  );
  const customFields = samples(
    known((version === 1 ? club() : source)["customFields"]),
    machine.appliedPosition,
    version,
  );
  for (const message of [encoded(node, "Order", { customFields }), ...requests(source["commands"])]) {
    expect(machine.validate(viewOf(message), 0, message.length)).toBeUndefined();
    node.command(member, message);
    const neededRight = rights.refusal({ lackOf: (right: string) => right } as never, message)!.reason;
    seen.commands.push(message.join(), neededRight, machine.outputs.digest);
  }
  const guard = application.protocols.at(-1)!.contract.channels["news"]?.image;
  const isClosed = guard !== undefined && ask(encoded(node, guard, {})).includes("255,255");
  seen.commands.push(isClosed, machine.stateHash(), machine.storedDigest);
  seen.queries.push(...requests(source["queries"]).map(ask));
  expect(node.failures).toEqual([]);
  return seen;
}

function encoded({ application }: Deployment, name: string, json: object): Uint8Array {
  const buffer = new MessageBuffer();
  application.protocols.flatMap((each) => each.named(name) ?? [])[0]!.fromJson(json, buffer);
  return buffer.copy();
}
