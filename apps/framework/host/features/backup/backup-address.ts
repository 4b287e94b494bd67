import { fileURLToPath } from "node:url";
import { fromHome } from "../../node/options/home-path.ts";

export interface S3Address {
  readonly bucket: string;
  /** Empty, or ends with a slash. */
  readonly prefix: string;
  /** Undefined to leave them to AWS's variables and files. */
  readonly endpoint: string | undefined;
  readonly region: string | undefined;
}

export type BackupAddress = S3Address | { readonly directory: string };

export const isUrl = (text: string): boolean => /^[a-z][a-z\d+.-]+:\//i.test(text);

/** Parses `s3://bucket/prefix?endpoint=URL&region=NAME`, or a directory. @throws RangeError */
export function parseBackupAddress(text: string): BackupAddress {
  if (text.startsWith("file://")) return { directory: fileURLToPath(text) };
  if (text.trim() !== "" && !isUrl(text.trim())) return { directory: fromHome(text) };
  const [, bucket, path = "", query] = /^s3:\/\/([^/?]+)(\/[^?]*)?(?:\?(.*))?$/i.exec(text.trim()) ?? [];
  if (bucket === undefined) {
    throw new RangeError(
      "a backup is at s3://bucket/prefix or in a directory; for a store other than AWS, add ?endpoint=https://host",
    );
  }
  if (!/^[\w.-]+$/.test(bucket)) {
    throw new RangeError(
      "only the bucket's name follows s3://: name a server with ?endpoint=https://host:port, and credentials in AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY",
    );
  }
  const { endpoint, region, ...others }: Partial<Record<string, string>> = Object.fromEntries(
    new URLSearchParams(query),
  );
  const [unknown] = Object.keys(others);
  if (unknown !== undefined) {
    throw new RangeError(`a backup's URL takes endpoint and region, but not ${unknown}`);
  }
  if (endpoint !== undefined && !(/^https?:\/\/[^@]+$/.test(endpoint) && URL.canParse(endpoint))) {
    throw new RangeError("a backup's endpoint is a URL without credentials, such as https://s3.example:8333");
  }
  const folders = path.split("/").filter((folder) => folder !== "");
  if (folders.some((folder) => /^\.\.?$/.test(folder))) {
    throw new RangeError("a backup's prefix cannot have . or .. as a folder");
  }
  return { bucket, prefix: folders.map((folder) => `${folder}/`).join(""), endpoint, region };
}

/** Returns the address of one partition within the backup of all. */
export function partitionBackup(text: string, partition: number): string {
  const [place = "", ...query] = isUrl(text) ? text.split("?") : [text];
  return [`${place}${place.endsWith("/") ? "" : "/"}partition-${partition}`, ...query].join("?");
}
