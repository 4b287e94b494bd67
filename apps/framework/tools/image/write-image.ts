import { existsSync } from "node:fs";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { currentBundleFiles } from "@lockstep/host/node/loading/bundle";
import { writeImage } from "./image-files.ts";

/** Build step of the Dockerfile: copies what a node and the CLI need from a built clone into a new folder. */
const [folder] = process.argv.slice(2);
if (folder === undefined || existsSync(folder)) {
  console.error("name a folder for the image's files that does not exist yet");
  process.exit(1);
}
const { files, bytes } = writeImage(repositoryRoot, folder, currentBundleFiles());
console.log(`${folder}: ${files} files, ${Math.round(bytes / 1e6)} MB`);
