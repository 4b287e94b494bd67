import inspector from "node:inspector";
import type { CompiledCore, CoreBuild } from "@lockstep/domain/exchange/core/core-build";
import { assemblyFolder, coreScripts } from "./core-scripts.ts";
import { showGetters } from "./records.ts";
import { programOf } from "./runtime.ts";

/** Part of the exports of the files in assembly/. */
type CoreModules = {
  readonly "core.ts": CompiledCore;
  readonly "memory.ts": { turn(): { readonly position: bigint } };
};

const program = programOf(await coreScripts(), assemblyFolder);

/**
 * Returns the build of the exchange's core that runs its text as JavaScript, for debuggers and tests.
 *
 * @param stopsAt gets the position of each command that the core begins; true stops a debugger there
 */
export function javaScriptBuild(stopsAt?: (position: number) => boolean): CoreBuild {
  return ({ buffer }, imports) => {
    const isAtBreakPoint = (): boolean => stopsAt?.(Number(modules["memory.ts"].turn().position)) ?? false;
    const instance = program({ buffer, imports, isAtBreakPoint });
    const modules = instance.modules as CoreModules;
    let isDebugged = false;
    return {
      run(count) {
        if (!isDebugged && inspector.url() !== undefined) {
          isDebugged = true;
          instance.classes.forEach(showGetters);
        }
        return modules["core.ts"].run(count);
      },
    };
  };
}
