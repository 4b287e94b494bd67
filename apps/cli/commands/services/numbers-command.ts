import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Application } from "@lockstep/host/application";
import {
  asDraft,
  declaredServicesOf,
  isDraft,
  readServiceNotes,
  statedVersionOf,
} from "@lockstep/host/node/versions/declared-services";
import { releaseRefusal } from "@lockstep/host/node/versions/edit-check";
import { keepNumbers, releaseNumbers } from "@lockstep/host/node/versions/numbers-file";
import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { print } from "../../output/terminal.ts";

/** Adds `lockstep numbers`, the step that turns a draft into a version. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("numbers")
    .description(
      "release the drafts of one-file services and extensions: write their numbers files from the compiled code",
    )
    .option("--from <directory>", "release the drafts that this node has run instead")
    .action(({ from }: { readonly from?: string }) => {
      const lines =
        from === undefined
          ? releaseCompiled(cluster.application)
          : releaseFromNode(cluster.application, from);
      print(lines.join("\n") || upToDateText(cluster.application));
    });
}

function releaseCompiled(application: Application): string[] {
  const services = declaredServicesOf(application);
  const refusal = services.map(releaseRefusal).find((each) => each !== undefined);
  if (refusal !== undefined) throw refusal;
  return keepNumbers(application, false).map((path) => {
    const service = services.find((each) => each.path === path && isDraft(each));
    return service === undefined
      ? `${path} written: commit it`
      : releaseLine(service.name, service.numbers.version, path);
  });
}

function releaseFromNode(application: Application, directory: string): string[] {
  const notes = readServiceNotes(directory);
  if (notes === undefined) {
    throw new CodedError("NO_NODE", `${directory} is not the directory of a node, such as data/node-1`);
  }
  return declaredServicesOf(application).flatMap((service) => {
    const { name, path, released, declaration } = service;
    const note = notes.find((each) => each.name === name);
    if (note === undefined || note.numbers.version === note.releasedVersion) return [];
    if (released !== undefined && released.version >= note.numbers.version) {
      if (JSON.stringify(asDraft(released)) === JSON.stringify(asDraft(note.numbers))) return [];
      throw new CodedError(
        "ALREADY_RELEASED",
        `${path} has another version ${note.numbers.version}: revert the file first`,
      );
    }
    releaseNumbers(service, note.numbers, note.statedVersion ?? statedVersionOf(declaration));
    return [releaseLine(name, note.numbers.version, path)];
  });
}

/** No comparison sees a changed handler, so this names the number that one would need. */
function upToDateText(application: Application): string {
  const next = declaredServicesOf(application)
    .filter(({ numbers, path }) => numbers.version > 1 && !path.includes("node_modules"))
    .map(
      ({ name, numbers: { version } }) =>
        `version ${version} of ${name} was released earlier: a new branch needs version: ${version + 1}`,
    );
  return [
    "the numbers are up to date; to change what an active version does, raise version in the declaration",
    ...next,
  ].join("\n");
}

function releaseLine(name: string, version: number, path: string): string {
  return `version ${version} of ${name} is released; ${path} written: commit it`;
}
