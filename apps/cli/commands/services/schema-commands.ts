import { generateProjectMessages } from "@lockstep/host/tools/create/generate-messages";
import type { Command } from "commander";
import { generateFromSbe } from "../../sbe/generate-from-sbe.ts";
import { print } from "../../output/terminal.ts";

interface SchemaOptions {
  readonly out?: string;
  readonly runtime?: string;
  readonly types?: string;
}

/** Adds the commands that write schemas from a project's own contracts, or codecs from another venue's SBE schema. */
export function addCommands(program: Command): void {
  program
    .command("generate")
    .description("write the SBE schemas of this project's contracts, or TypeScript codecs for an SBE schema")
    .argument("[schema]", "SBE XML file; default: every …-contract.ts of this project")
    .option("--out <file>", "TypeScript file to write for the schema")
    .option("--runtime <specifier>", "module from which the generated file imports its helpers")
    .option("--types <file>", "TypeScript file to write with the types of all messages, for clients")
    .action(async (schema: string | undefined, { out, runtime, types }: SchemaOptions, command: Command) => {
      if (schema === undefined) {
        for (const file of await generateProjectMessages(".", types)) print(`${file} written`);
        return;
      }
      if (out === undefined) return command.error("error: required option '--out <file>' not specified");
      generateFromSbe(schema, out, runtime);
      print(`${out} written from ${schema}`);
    });
}
