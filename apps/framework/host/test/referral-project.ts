import { cpSync, symlinkSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { composedApplications } from "@lockstep/host/node/application-folder";
import { applicationBeside } from "@lockstep/test-kit/processes/in-process-node";
import { lockstep, makeDirectory, Program } from "@lockstep/test-kit/processes/program";

/**
 * Writes a project whose extension adds up shares of fees in its state.
 *
 * @param before folder of the previous build
 * @param projection members that replace those of the statement's projection
 * @returns its folder
 */
export function build(members: string, share: string, before?: string, projection: string = ""): string {
  const folder = makeDirectory();
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"));
  const files = {
    "package.json": '{"name":"venue","type":"module"}',
    "application.js": `import { access, accounts, defineApplication, defineExtension, u53, webhooks } from "lockstep";
      const owed = u53("owed so far");
      const referral = defineExtension(access, {
        name: "referral", doc: "Adds up shares.", module: import.meta.url, state: { owed }, ${members}
        commands: { Charge: { handle: (_, { state, version }) => void (state.owed += ${share}) } },
        queries: { Owed: { reply: { owed }, handle: (_, { state }) => state } },
      });
      const history = { name: "statements", projections: ({ statement }) => [{ ...statement, ${projection} }] };
      export const application = defineApplication({
        name: "venue", description: "A venue.", module: import.meta.url, features: [accounts, access, webhooks, referral, history],
      });`,
    "main.js": `import { runApplication } from "lockstep"; import { application } from "./application.js";
      await runApplication(application);`,
    "cli.js": `import { composedApplications } from "@lockstep/host/node/application-folder";
      import { application } from "./application.js";
      composedApplications.set("venue", application);
      await import("${pathToFileURL("apps/cli/dist/main.js").href}");`,
  };
  for (const [name, text] of Object.entries(files)) writeFileSync(join(folder, name), text);
  if (before !== undefined) {
    cpSync(join(before, "referral.numbers.json"), join(folder, "referral.numbers.json"));
  }
  return folder;
}

/** Runs the CLI of a project. @returns all that it has printed */
export async function cliOf(folder: string, data: string, ...words: string[]): Promise<string> {
  const args = ["--app", "venue", "--data", data, ...words];
  composedApplications.set("venue", await applicationBeside(join(folder, "main.js")));
  const needsProcess = words[0] === "backtest"; // It replaces globals.
  const { stdout, stderr } = await (needsProcess
    ? new Program(join(folder, "cli.js"), args).ended
    : lockstep(...args));
  composedApplications.delete("venue");
  return stdout + stderr;
}
