import { statSync } from "node:fs";
import { writeCapture } from "@lockstep/cluster/time-travel/capture-file";
import { capture } from "@lockstep/cluster/time-travel/capture";
import { StoredPast } from "@lockstep/cluster/time-travel/stored-past";
import type { Application } from "@lockstep/host/application";
import { buildOf } from "@lockstep/host/node/build";
import { type Command, InvalidArgumentError } from "commander";
import { replayableOf } from "@lockstep/host/node/versions/service-versions";
import { isPresent } from "@lockstep/cluster/optional-file";
import { decodedCommandAt, messageText, senderText } from "../../node-data/decoded-commands.ts";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { type OpenedPast, withPast } from "../../node-data/open-past.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { print } from "../../output/terminal.ts";

interface CaptureOptions {
  readonly around: number;
  readonly before: number;
  readonly after: number;
  readonly out: string;
}

/** Adds `lockstep capture`, which writes the data for a bug report into one file. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("capture")
    .description(
      "write a bug report file with the state before a command, the commands around it, and their replies",
    )
    .requiredOption(
      "--around <position>",
      "position of the command that the report is about",
      positiveInteger,
    )
    .option("--before <n>", "number of commands before it", count, 1_000)
    .option("--after <n>", "number of commands after it", count, 100)
    .requiredOption("--out <file>", "file to create")
    .action((options: CaptureOptions) =>
      withPast(cluster, (opened) => captureInto(cluster.application, opened, options)),
    );
}

function captureInto(
  application: Application,
  { past, builds, capture: from }: OpenedPast,
  { out, around, before, after }: CaptureOptions,
): void {
  if (isPresent(out)) throw new RangeError(`${out} already exists: name another file, or move this one`);
  const nodeId = past instanceof StoredPast ? past.log.state.nodeId : from!.manifest.nodeId;
  const parts = capture({
    past,
    application: replayableOf(application, past),
    around,
    before,
    after,
    facts: {
      application: application.name,
      nodeId,
      capturedAt: new Date().toISOString(),
      build: buildOf(application),
      builds,
    },
  });
  writeCapture(out, parts);

  const { manifest, outputs, batches } = parts;
  const command = decodedCommandAt(past, around, application.protocols);
  const { commit, version } = manifest.build;
  print(
    `${around} ${command.time} ${senderText(command)} ${messageText(command.service, command.command, command.fields)}`,
  );
  print(
    `${out}: ${statSync(out).size.toLocaleString("en")} bytes, ${batches.length} batches, ` +
      (outputs.length === 0
        ? "no command answered"
        : `positions ${outputs[0]!.position} to ${outputs.at(-1)!.position}`) +
      `, build ${commit}, version ${version}`,
  );
  if (manifest.halt !== undefined) print(`the answers end there: ${manifest.halt}`);
  print(
    "the file contains accounts, orders and all other service data. API key secrets are encrypted, and the encryption key is not included",
  );
}

function count(text: string): number {
  const value = Number(text);
  if (/^\d+$/.test(text) && Number.isSafeInteger(value)) return value;
  throw new InvalidArgumentError("it takes a whole number from 0");
}
