import { mkdtempSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Contract } from "@lockstep/domain/contract/contract";
import { optional, since, u32 } from "@lockstep/domain/contract/fields";
import { withContract } from "@lockstep/domain/contract/protocol";
import { defineFork } from "@lockstep/domain/contract/services/forks/fork";
import type { Application } from "@lockstep/host/application";
import { checkContracts, editionOf, noteEdition } from "@lockstep/host/node/versions/contract-editions";
import { theatre } from "@lockstep/theatre/feature";
import { trading } from "@lockstep/trading/feature";
import { describe, expect, test } from "vitest";
import { application } from "../application.ts";

describe.each([trading, theatre])("a fork of $name", (feature) => {
  const { product } = feature.fork!;
  const { name, version } = product;
  const [[firstName, first]] = Object.entries(product.commands);
  const newDirectory = (): string => mkdtempSync(join(tmpdir(), "numbers-"));

  function build(changes: Partial<Contract>, takenVersions: number[] = []): Application {
    const contract = { ...product, ...changes };
    const fork = defineFork(contract, { name: "own", doc: "Own.", version: 0, takenVersions });
    return {
      ...application,
      features: [{ ...feature, fork }],
      protocols: [withContract(feature.protocols![0], contract)],
    };
  }

  const withField = { ...first, fields: { ...first.fields, mine: since(version, optional(u32("mine"))) } };
  const [[enumName, values]] = Object.entries(product.enums);

  test.each<[string, Partial<Contract>]>([
    [`version ${version + 1}, where Lockstep's has ${version}`, { version: version + 1 }],
    ["messages", { timers: { ...product.timers, Mine: { id: 999, doc: "", key: "", fields: {} } } }],
    ["fields", { commands: { ...product.commands, [firstName]: withField } }],
    ["rejections", { rejections: { ...product.rejections, Mine: { code: 999, doc: "Mine." } } }],
    [
      "enum values",
      { enums: { ...product.enums, [enumName]: { ...values, values: { ...values.values, Mine: 99 } } } },
    ],
  ])("is told at the start, with the remedy, that it has taken a number: %s", (found, changes) => {
    const start = (): void => checkContracts(newDirectory(), build(changes));
    expect(start).toThrow(expect.objectContaining({ code: "NUMBER_TAKEN" }));
    expect(start).toThrow(found);
    expect(start).toThrow(`Move your changes to domain/${name}/fork/fork.ts`);
  });

  test("starts with the versions that it lists as taken, and takes no more", () => {
    expect(() =>
      checkContracts(newDirectory(), build({ version: version + 1 }, [version + 1])),
    ).not.toThrow();
    expect(() => checkContracts(newDirectory(), build({ version: version + 2 }, [version + 1]))).toThrow(
      "Put new changes into",
    );
  });

  describe("whose data ran a rule of its own under the number of this release", () => {
    function directoryOfFork(): string {
      const directory = newDirectory();
      noteEdition(directory, { ...editionOf(build({}), product), lockstepVersion: version - 1 });
      return directory;
    }

    test("is refused, although the contracts are equal", () => {
      expect(() => checkContracts(directoryOfFork(), build({}))).toThrow(`takenVersions: [${version}]`);
    });

    test("starts if it never activated that version", () => {
      expect(() => checkContracts(directoryOfFork(), build({}), () => version - 1)).not.toThrow();
    });

    test("starts once the release's version has the next number", () => {
      const directory = directoryOfFork();
      expect(() => checkContracts(directory, build({}, [version]))).toThrow(
        `Renumber Lockstep's version ${version} to ${version + 1}`,
      );
      expect(() => checkContracts(directory, build({ version: version + 1 }, [version]))).not.toThrow();
    });
  });
});
