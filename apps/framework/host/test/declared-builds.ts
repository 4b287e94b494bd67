import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { AnyDeclaration } from "@lockstep/domain/contract/services/declaration/any-declaration";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import type { Application } from "../application.ts";
import { defineService } from "../service.ts";

/** Makes the builds of one project, each with the numbers of the last one that `commit` got. */
export function project(): {
  readonly build: (declaration: Partial<AnyDeclaration>) => Application;
  readonly commit: (application: Application) => Application;
} {
  const module = pathToFileURL(join(makeDirectory(), "desk.js")).href;
  return {
    build: (declaration) =>
      defineService({ name: "desk", doc: "A desk.", module, state: {}, ...declaration } as never),
    commit(application) {
      writeFileSync(application.numbers!.path, application.numbers!.text);
      return application;
    },
  };
}
