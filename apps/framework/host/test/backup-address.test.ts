import { expect, test } from "vitest";
import { parseBackupAddress, partitionBackup } from "../features/backup/backup-address.ts";
import { readBackupKey } from "../features/backup/open-store.ts";

test.each([
  ["s3://bucket", { bucket: "bucket", prefix: "" }],
  [
    "s3://bucket/a//b/?region=auto&endpoint=https://s3.example",
    { bucket: "bucket", prefix: "a/b/", region: "auto", endpoint: "https://s3.example" },
  ],
  ["file:///srv/my%20backup", { directory: "/srv/my backup" }],
  ["backup", { directory: "backup" }],
])("%s names a backup", (text, address) => expect(parseBackupAddress(text)).toEqual(address));

test.each([
  ["", "s3://bucket/prefix"],
  ["s3:/bucket", "s3://bucket/prefix"],
  ["https://s3.example/bucket", "?endpoint="],
  ["s3://s3.example:8333/bucket", "only the bucket's name"],
  ["s3://bucket?endpont=https://s3.example", "not endpont"],
  ["s3://bucket?endpoint=s3.example:8333", "endpoint is a URL"],
  ["s3://bucket/../other", "as a folder"],
])("%j is refused, and not taken for a directory", (text, cause) =>
  expect(() => parseBackupAddress(text)).toThrow(cause),
);

test("each partition has a folder in the prefix", () => {
  expect(partitionBackup("s3://bucket/a/?endpoint=http://s3.example/", 2)).toBe(
    "s3://bucket/a/partition-2?endpoint=http://s3.example/",
  );
  expect(partitionBackup("/srv/backup/", 1)).toBe("/srv/backup/partition-1");
});

test("the advice for a file that is no key never overwrites one", () => {
  const { pathname } = new URL(import.meta.url);
  expect(() => readBackupKey(pathname, "read")).toThrow(
    /Only the key that the nodes had can read this backup$/,
  );
  expect(() => readBackupKey(pathname, "write")).toThrow("(set -C; openssl rand -hex 32 > backup.key)");
});
