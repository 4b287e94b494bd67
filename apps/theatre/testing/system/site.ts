import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { World } from "@lockstep/test-kit/system/world";

/** Makes the venue's folder; pass it to `stage.shared`. @returns the nodes' options */
export function openSite({ directory }: World): readonly string[] {
  const site = join(directory, "site");
  mkdirSync(site);
  return ["--site", site];
}
