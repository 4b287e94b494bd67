import { application as demo } from "@lockstep/exchange/application";
import type { Application } from "@lockstep/host/application";
import { defineApplication } from "@lockstep/host/feature";
import { isInstalled, loadApplication, defaultApplicationName } from "@lockstep/host/node/application-folder";
import { canBePartitioned, PARTITIONED_MODULE } from "@lockstep/host/node/partitioned-start";

/** The application that is divided: the one that was started, or for the CLI the project in the current folder. */
export const whole: Application = partitionable(await load());

function partitionable(application: Application): Application {
  const features = application.features?.filter(({ needsOneLog }) => needsOneLog !== true);
  if (features === undefined || features.length === application.features!.length) return application;
  return defineApplication({ ...application, features });
}

async function load(): Promise<Application> {
  const module = process.env[PARTITIONED_MODULE];
  if (module !== undefined) return ((await import(module)) as { application: Application }).application;
  const project = isInstalled ? await loadApplication(defaultApplicationName()) : demo;
  return canBePartitioned(project) ? project : demo;
}
