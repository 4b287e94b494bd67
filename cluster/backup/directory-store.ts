import { randomUUID } from "node:crypto";
import { link, mkdir, readdir, readFile, rename, rm, rmdir, stat, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import { syncDirectoryLater } from "../log/disk/directory.ts";
import type { ListRange, ObjectStore } from "./object-store.ts";

/** Folder of the files that are being written. */
const UNFINISHED = "unfinished";
/** Age at which such a file is taken for the remains of a killed process. */
const ABANDONED_MS = 60_000;

/** Keeps objects as files. A hard link makes `create` atomic, on NFS too. */
export class DirectoryStore implements ObjectStore {
  private readonly root: string;

  constructor(directory: string) {
    this.root = resolve(directory);
  }

  get(name: string): Promise<Uint8Array | undefined> {
    return readFile(join(this.root, name)).catch(upon(["ENOENT"], undefined));
  }

  put(name: string, bytes: Uint8Array): Promise<void> {
    return this.write(name, bytes, rename);
  }

  create(name: string, bytes: Uint8Array): Promise<boolean> {
    return this.write(name, bytes, (from, to) => link(from, to).then(() => true, upon(["EEXIST"], false)));
  }

  async list(folder: string, { after = "", limit = Infinity }: ListRange = {}): Promise<string[]> {
    const entries = await readdir(join(this.root, folder), { withFileTypes: true }).catch(
      upon(["ENOENT"], []),
    );
    const children = entries
      .filter(({ name }) => !name.startsWith("."))
      .map((entry) => folder + entry.name + (entry.isDirectory() ? "/" : ""));
    const names: string[] = [];
    for (const child of children.toSorted()) {
      if (names.length >= limit) break;
      if (!child.endsWith("/")) {
        if (child > after) names.push(child);
      } else if (child > after || after.startsWith(child)) {
        for (const name of await this.list(child, { after, limit: limit - names.length })) names.push(name);
      }
    }
    return names;
  }

  /** Also deletes abandoned writes, which may have keys that were erased since. */
  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) await rm(join(this.root, name), { force: true });
    for (const folder of new Set(names.map((name) => dirname(name)))) {
      const path = join(this.root, folder);
      await syncDirectoryLater(path).catch(upon(["ENOENT"], undefined));
      if (folder.includes("/")) await rmdir(path).catch(upon(["ENOENT", "ENOTEMPTY"], undefined));
    }
    for (const name of await this.list(`${UNFINISHED}/`)) {
      const path = join(this.root, name);
      const file = await stat(path).catch(upon(["ENOENT"], undefined));
      if (file !== undefined && Date.now() - file.mtimeMs > ABANDONED_MS) await rm(path, { force: true });
    }
  }

  private async write<Result>(
    name: string,
    bytes: Uint8Array,
    publish: (from: string, to: string) => Promise<Result>,
  ): Promise<Result> {
    const path = join(this.root, name);
    const unfinished = join(this.root, UNFINISHED, randomUUID());
    for (const each of [unfinished, path]) await makeDurably(dirname(each));
    try {
      await writeFile(unfinished, bytes, { flush: true });
      const result = await publish(unfinished, path);
      await syncDirectoryLater(dirname(path));
      return result;
    } finally {
      await rm(unfinished, { force: true });
    }
  }
}

async function makeDurably(folder: string): Promise<void> {
  const topmost = await mkdir(folder, { recursive: true });
  if (topmost === undefined) return;
  for (let made = folder; made.startsWith(topmost); made = dirname(made)) {
    await syncDirectoryLater(dirname(made));
  }
}

/** Makes a handler that turns the expected errors into a value. */
function upon<Value>(codes: readonly string[], value: Value): (error: NodeJS.ErrnoException) => Value {
  return (error) => {
    if (codes.includes(error.code ?? "")) return value;
    throw error;
  };
}
