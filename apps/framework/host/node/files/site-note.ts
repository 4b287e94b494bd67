import { readdirSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { readIfPresent, statIfPresent, textIfPresent } from "@lockstep/cluster/optional-file";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

const FILE = "site-folder";

/**
 * Refuses an empty mount point in the place of the site's folder, which would pass for a site with the default settings. The
 * node notes the device and inode of a folder that has files: one that somebody has emptied keeps them.
 *
 * @throws CodedError SITE_FOLDER or FILE_UNREADABLE
 */
export function checkSiteMounted(
  site: string,
  nodeDirectory: string,
  notice: (message: string) => void,
): void {
  const [folder, note] = [resolve(site), join(nodeDirectory, FILE)];
  const stats = statIfPresent(folder);
  if (stats?.isDirectory() !== true) return; // The site refuses that itself.
  const [noted = "", text] = [textIfPresent(note), `${folder}\n${stats.dev} ${stats.ino}\n`];
  if (noted === text) return;
  if (readIfPresent(folder, () => readdirSync(folder))?.some((name) => !name.startsWith("."))) {
    try {
      writeFileSync(note, text);
    } catch (error) {
      notice(`cannot write ${note}: ${String(error)}`); // A node also starts on a full disk.
    }
  } else if (noted.startsWith(`${folder}\n`)) {
    throw new CodedError(
      "SITE_FOLDER",
      `${folder} is empty, and is not the folder that had the site's files, such as site.json: mount its volume. For the default settings, delete ${note}`,
    );
  }
}
