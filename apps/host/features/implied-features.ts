import { moduleOfPart } from "../node/application-folder.ts";
import { type Application, hasKeys } from "../application.ts";
import type { Feature } from "../feature.ts";
import { isOfPackage } from "../node/versions/package-contracts.ts";
import { withEmail } from "./sign-in/with-sign-in.ts";

/**
 * Up to format version 3, the host had the options and units of Lockstep's own products, and an application got them by
 * its members. This table tells which features a hand-written application of that time relies on.
 */
const IMPLIED: Readonly<Record<string, (application: Application) => boolean>> = {
  trading: ({ protocols }) =>
    protocols.some(({ contract }) => contract.name === "exchange" && isOfPackage(contract)),
  theatre: ({ site, protocols }) =>
    site !== undefined &&
    protocols.some(({ contract }) => contract.name === "ticketing" && isOfPackage(contract)),
  fix: ({ servesFix }) => servesFix === true,
};

/** Adds the options and units that a hand-written application does not name itself, and a mailer for its sign-in. */
export async function withImpliedFeatures(given: Application): Promise<Application> {
  if (given.features !== undefined) return given;
  const application = hasKeys(given) && given.mailer === undefined ? withEmail(given) : given;
  const features: Feature[] = [];
  for (const [name, isImplied] of Object.entries(IMPLIED)) {
    if (!isImplied(application)) continue;
    const module = (await import(moduleOfPart(name, "feature"))) as Record<string, Feature>;
    features.push(module[name]);
  }
  if (features.length === 0) return application;
  const all = [application, ...features];
  return {
    ...application,
    features,
    options: all.flatMap(({ options = [] }) => options),
    units: all.flatMap(({ units = [] }) => units),
  };
}
