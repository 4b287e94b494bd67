import { resolve } from "node:path";
import { repositoryRoot } from "@lockstep/host/node/application-folder";

/** Returns the path of data that others have published: below TEST_DATA, or else in `shared` beside the repository. */
export function externalData(path: string): string {
  return resolve(repositoryRoot, process.env["TEST_DATA"] ?? "../shared", path);
}

/** Says why a test skips, and where to get its data. */
export function missingData(path: string): string {
  return `no test data in ${path}: see apps/framework/testing/README.md#external-test-data`;
}
