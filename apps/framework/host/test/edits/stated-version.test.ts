import { spawnSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { expect, onTestFinished, test, vi } from "vitest";
import type { Application } from "../../application.ts";
import { claimDirectory } from "../../node/files/data-owner.ts";
import { asDraft } from "../../node/versions/declared-services.ts";
import { checkNumbers, numberWarnings, releaseRefusal } from "../../node/versions/edit-check.ts";
import { keepNumbers, releaseNumbers } from "../../node/versions/numbers-file.ts";
import { defineService, u32 } from "../../service.ts";
import { Deployment } from "./deployment.ts";

interface Edit {
  readonly version?: number | undefined;
  /** Number of values in the state. */
  readonly values?: number;
}

/** A project with one service, and a node of it. Version 1 is released. */
class Project {
  readonly folder = makeDirectory();
  readonly path = join(this.folder, "desk.numbers.json");
  readonly node = new Deployment();

  constructor() {
    onTestFinished(() => this.node.stop());
    this.release({});
  }

  build({ version, values = 0 }: Edit): Application {
    return defineService({
      name: "desk",
      doc: "A desk.",
      module: pathToFileURL(join(this.folder, "desk.js")).href,
      ...(version !== undefined && { version }),
      state: Object.fromEntries(Array.from({ length: values }, (_, at) => [`value${at}`, u32("a value")])),
    });
  }

  /** Does what `lockstep numbers` does. */
  release(edit: Edit): void {
    const build = this.build(edit);
    const refusal = releaseRefusal(build.numbers!.service!);
    if (refusal !== undefined) throw refusal;
    keepNumbers(build, false);
  }

  /** Releases a draft as format version 6 did, with or without a number in its source. */
  releaseAsBefore(edit: Edit): void {
    writeFileSync(this.path, JSON.stringify(asDraft(this.build(edit).numbers!.service!.numbers)));
  }

  async start(edit: Edit): Promise<void> {
    const build = this.build(edit);
    keepNumbers(build, true);
    checkNumbers(build);
    await this.node.start(build);
  }

  async activate(edit: Edit): Promise<void> {
    await this.start(edit);
    this.node.activate();
  }
}

test("a draft without its number is told the number by a release and by every node", async () => {
  const project = new Project();
  expect(() => project.release({ values: 1 })).toThrow("write version: 2 in the declaration");
  await expect(project.start({ values: 1 })).rejects.toThrow("write version: 2");
  expect(numberWarnings(project.build({ values: 1 }))).toEqual([expect.stringContaining("write version: 2")]);
  project.release({ values: 1, version: 2 });
  expect(() => project.release({ values: 2, version: 2 })).toThrow("write version: 3");
  expect(() => project.release({ values: 1 })).toThrow("the source states 1: write version: 2");
});

test.each([undefined, 2])(
  "a version 2 of the last release, whose source states %s, runs unchanged",
  async (version) => {
    const project = new Project();
    const edit = { values: 1, version };
    project.releaseAsBefore(edit);
    await project.activate(edit);
    project.release(edit);
    await project.start(edit);
    project.release({ ...edit, version: 3 });
    await project.start({ ...edit, version: 3 });
    expect(project.node.machine.services.all[0]).toMatchObject({ version: 2, supported: { version: 3 } });
  },
);

test("a number that an earlier release took by itself cannot be stated later", async () => {
  const project = new Project();
  project.releaseAsBefore({ values: 1 });
  await project.activate({ values: 1 });
  await expect(project.start({ values: 1, version: 2 })).rejects.toThrow("write version: 3");
  project.release({ values: 1 });
  expect(() => project.release({ values: 1, version: 2 })).toThrow("write version: 3");
  const onNewNode = claimDirectory(makeDirectory(), project.build({ values: 1, version: 2 }));
  await expect(onNewNode).rejects.toThrow("write version: 3");
});

test("the number of a draft that was activated without it cannot be stated later", async () => {
  const project = new Project();
  const draft = project.build({ values: 1 });
  await project.node.start(draft);
  project.node.activate();
  const stated = project.build({ values: 1, version: 2 });
  await expect(project.node.start(stated)).rejects.toThrow(/numbers --from.*write version: 3/);
  releaseNumbers(draft.numbers!.service!, draft.numbers!.service!.numbers, 1);
  await project.node.start(project.build({ values: 1, version: 3 }));
  expect(project.node.machine.services.all[0]).toMatchObject({ version: 2, supported: { version: 3 } });
});

test("no two edits in a row start a node whose source newly states an active version", async () => {
  const all: Edit[] = [undefined, 2, 3].flatMap((version) =>
    [0, 1, 2].map((values) => ({ version, values })),
  );
  const started: string[] = [];
  for (const [first, second] of all.flatMap((one) => all.map((other) => [one, other] as const))) {
    const project = new Project();
    project.releaseAsBefore(first);
    await project.activate(first);
    const active = project.node.machine.services.all[0]!.version;
    const deploy = async (): Promise<void> => {
      project.release(second);
      await project.start(second);
    };
    const starts = await deploy().then(
      () => true,
      () => false,
    );
    const isNewlyStated = (second.version ?? 1) > (first.version ?? 1);
    if (starts && isNewlyStated) started.push(second.version! > active ? "waits" : "is live");
  }
  expect(new Set(started)).toEqual(new Set(["waits"]));
});

test("two branches that release one number conflict in git, and a node tells their releases apart", async () => {
  vi.useFakeTimers({ toFake: ["Date"] });
  onTestFinished(() => void vi.useRealTimers());
  const project = new Project();
  const base = readFileSync(project.path, "utf8");
  const [ours, theirs] = [1, 2].map(() => {
    vi.advanceTimersByTime(1_000);
    writeFileSync(project.path, base);
    project.release({ version: 2 });
    return readFileSync(project.path, "utf8");
  });
  await project.activate({ version: 2 });

  writeFileSync(project.path, ours!);
  await expect(project.start({ version: 2 })).rejects.toThrow(/has another one.*write version: 3/);
  writeFileSync(join(project.folder, "base"), base);
  writeFileSync(join(project.folder, "theirs"), theirs!);
  spawnSync("git", ["merge-file", project.path, "base", "theirs"], { cwd: project.folder });
  expect(() => project.build({ version: 2 })).toThrow(/two branches.*version: 3/);

  writeFileSync(project.path, theirs!);
  project.release({ version: 3 });
  await project.start({ version: 3 });
  expect(project.node.machine.services.all[0]!.version).toBe(2);
});
