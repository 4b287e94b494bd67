import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { generateXml } from "@lockstep/domain/contract/generator/generate";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import type { MessageProtocol } from "@lockstep/domain/contract/protocol";
import { viewOf } from "@lockstep/domain/contract/wire/codec/layout";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import { testKit } from "@lockstep/test-kit/test-kit";
import { describe, expect, test } from "vitest";
import type { Application } from "../../application.ts";
import { defineApplication } from "../../features.ts";
import { defineExtension } from "../../extension.ts";
import { accounts } from "../../features.ts";
import { declaredServicesOf } from "../../node/versions/declared-services.ts";
import { releaseRefusal } from "../../node/versions/edit-check.ts";
import { keepNumbers, releaseNumbers } from "../../node/versions/numbers-file.ts";
import { defineService, group, Role, u32, utf8 } from "../../service.ts";
import { shop } from "./shop.ts";

const ada = { principalId: 1, roles: Role.Operator };
const newModule = (): string => pathToFileURL(join(makeDirectory(), "club.js")).href;
const refusalOf = (application: Application): string | undefined =>
  releaseRefusal(declaredServicesOf(application)[0]!)?.message;

describe("a message with a text that gains a list", () => {
  const name = utf8(20, "a name");
  const gifts = group(3, "gifts", { giftId: u32("the gift") });
  const given = { name: "Bo", gifts: [{ giftId: 7 }] };
  const club = (module: string, version: number, fields: { name: typeof name }) =>
    defineService({
      name: "club",
      doc: "A club.",
      module,
      version,
      state: {},
      events: { Joined: { fields } },
      commands: {
        Join: { fields, reply: fields, handle: (_, { publish }) => (publish("Joined", given), given) },
      },
    });
  const builds = (): [Application, Application] => {
    const module = newModule();
    const first = club(module, 1, { name });
    keepNumbers(first, false);
    return [first, club(module, 2, { gifts, name } as { name: typeof name })];
  };

  test("is released with a new version, and has the list from its activation on", () => {
    const [, second] = builds();
    expect(refusalOf(second)).toBeUndefined();
    testKit(second)(
      ({ when, activate }) => {
        const before = { name: "Bo", gifts: [] };
        when(ada, "Join", { name: "Al" }).expect("JoinReply", before).expect("Joined", before);
        activate(2);
        when(ada, "Join", given).expect("JoinReply", given).expect("Joined", given);
      },
      { version: 1 },
    );
  });

  test.each(["Join", "JoinReply", "Joined"])(
    "%s is still read by clients of the first version",
    (message) => {
      const [first, second] = builds().map(({ protocols }): MessageProtocol => protocols[0]!.named(message)!);
      const buffer = new MessageBuffer();
      second!.fromJson(given, buffer);
      const view = viewOf(buffer.copy());
      expect([second!.toJsonCompiled(view, 0), second!.toJson(view, 0)]).toEqual([given, given]);
      expect(first!.toJson(view, 0)).toEqual({ name: "Bo" });
    },
  );

  test("gets no SBE schema, which could not describe it", () => {
    expect(() => generateXml(builds()[1].protocols[0]!.contract)).toThrow("no list after an older text");
  });
});

describe.each([
  ["afterPacking", { afterPacking() {} }],
  ["accounts.transfer", { uses: ["accounts.transfer"] }],
  ["Fill", { migrations: { Fill: { handle() {} } } }],
])("%s", (path, part) => {
  const build = (module: string, members: object): Application => {
    const club = defineExtension(shop, { name: "club", doc: "A club.", module, ...members });
    return defineApplication({ name: "venue", description: "", module, features: [accounts, shop, club] });
  };
  /** Releases versions 1 to 3. @returns the refusal of a fourth without the part */
  const deleted = (since: number, oldestVersion?: number): string | undefined => {
    const module = newModule();
    for (const version of [1, 2, 3]) {
      const [service] = declaredServicesOf(build(module, { version, ...(version >= since && part) }));
      releaseNumbers(service!, service!.numbers, version);
    }
    return refusalOf(build(module, { version: 4, oldestVersion }));
  };

  test("can be deleted once a version that needed it is retired", () => {
    expect(deleted(1, 2)).toBeUndefined();
    expect(deleted(path === "Fill" ? 3 : 2, 3)).toBeUndefined();
  });

  test("must stay while none is", () => {
    expect(deleted(1)).toContain(`${path} is gone`);
    expect(deleted(path === "Fill" ? 3 : 2, 2)).toContain("until you have retired the versions that need it");
  });
});
