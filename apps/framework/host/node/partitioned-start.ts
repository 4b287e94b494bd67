import { existsSync } from "node:fs";
import type { Application } from "../application.ts";
import { moduleOfPart } from "./application-folder.ts";

/** Environment variable by which the processes and threads of all partitions find the application's module. */
export const PARTITIONED_MODULE = "LOCKSTEP_PARTITIONED_MODULE";

const OPTION = /^--partitions?([= ]|$)/;

/** Only Lockstep's products have rules that divide them. */
export function canBePartitioned({ features = [], options = [] }: Application): boolean {
  const hasProduct = features.some(({ name }) => name === "trading" || name === "theatre");
  return hasProduct && !options.some(({ flags }) => OPTION.test(flags));
}

/** Runs the application in partitions if the command line asks for that, and the build has them. @returns false otherwise */
export async function startPartitioned(application: Application): Promise<boolean> {
  if (!process.argv.slice(2).some((argument) => OPTION.test(argument))) return false;
  const program = moduleOfPart("partitions", "program");
  if (!canBePartitioned(application) || !existsSync(new URL(program))) return false;
  process.env[PARTITIONED_MODULE] = application.module;
  await import(program);
  return true;
}
