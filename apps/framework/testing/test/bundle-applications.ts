import { spawnSync } from "node:child_process";

/** The applications that `launch` starts. The bundler ignores those that a fork has deleted. */
const LAUNCHED = ["trading/dist", "theatre/dist", "framework/testing/dist", "framework/testing/dist/ticker"];

/** Vitest's global setup for the tiers that start programs. A build bundles only the application of `npm start`. */
export default function bundleApplications(): void {
  const args = [
    "apps/framework/tools/dist/bundle/main.js",
    ...LAUNCHED.map((at) => `apps/${at}/application.js`),
  ];
  const { stderr } = spawnSync(process.execPath, args, { encoding: "utf8" });
  if (stderr !== "") throw new Error(stderr); // A build only warns.
}
