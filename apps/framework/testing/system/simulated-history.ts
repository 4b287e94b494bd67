import { existsSync, fstatSync, mkdirSync, readFileSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { CheckedStore } from "@lockstep/cluster/history/store/checked-store";
import type { FileCheck, FileVerdict } from "@lockstep/cluster/history/store/file-check";
import { HistoryDamagedError } from "@lockstep/cluster/history/store/history-damage";
import { threadPort } from "@lockstep/host/history/thread-port";
import { MemoryBlocks, MemoryHistoryFile } from "../memory/memory-history-file.ts";
import { current } from "./runtime/event-loop.ts";

const files = new Set<MemoryHistoryFile>();

/** Puts histories on the memory store, which saves the real format without LMDB. */
export function simulateHistoryFiles(): void {
  Object.assign(threadPort, { openStore, checkFile });
}

/** Lets a running history see what was done to its file, as a memory map would. */
export function remap(path: string): void {
  if (!existsSync(path)) return;
  for (const file of files) {
    if (file.descriptor !== undefined && fstatSync(file.descriptor).ino === statSync(path).ino) {
      file.reload(readFileSync(path));
    }
  }
}

function openStore(directory: string): MemoryHistoryFile {
  const file = new MemoryHistoryFile(directory);
  for (const other of files) if (other.descriptor === undefined) files.delete(other);
  files.add(file);
  current?.resources.add(() => void file.close());
  return file;
}

async function checkFile({ directory, copyTo }: FileCheck): Promise<FileVerdict> {
  const blocks = new MemoryBlocks();
  blocks.image = readFileSync(join(directory, "data.mdb"));
  if (copyTo !== undefined) {
    mkdirSync(copyTo, { recursive: true });
    writeFileSync(join(copyTo, "data.mdb"), blocks.image);
  }
  try {
    new CheckedStore(blocks).verify();
    return {};
  } catch (error) {
    if (error instanceof HistoryDamagedError) return { damage: error.damage };
    throw error;
  }
}
