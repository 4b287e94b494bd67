import { application as demo } from "@lockstep/exchange/application";
import type { Application } from "@lockstep/host/application";
import { isInstalled, loadApplication, usualApplication } from "@lockstep/host/node/application-folder";
import { canBePartitioned, PARTITIONED_MODULE } from "@lockstep/host/node/partitioned-start";

/** The application that is divided: the one that was started, or for the CLI the project in the current folder. */
export const whole: Application = await load();

async function load(): Promise<Application> {
  const module = process.env[PARTITIONED_MODULE];
  if (module !== undefined) return ((await import(module)) as { application: Application }).application;
  const project = isInstalled ? await loadApplication(usualApplication()) : demo;
  return canBePartitioned(project) ? project : demo;
}
