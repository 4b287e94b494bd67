import type { ListRange, ObjectStore } from "@lockstep/cluster/backup/object-store";

/** Object store in memory. Each call takes effect at once. */
export class MemoryObjectStore implements ObjectStore {
  readonly objects: Map<string, Uint8Array> = new Map();

  async get(name: string): Promise<Uint8Array | undefined> {
    return this.objects.get(name)?.slice();
  }

  async has(name: string): Promise<boolean> {
    return this.objects.has(name);
  }

  async put(name: string, bytes: Uint8Array): Promise<void> {
    this.objects.set(name, new Uint8Array(bytes));
  }

  async create(name: string, bytes: Uint8Array): Promise<boolean> {
    if (this.objects.has(name)) return false;
    await this.put(name, bytes);
    return true;
  }

  async list(folder: string, { after = "", limit }: ListRange = {}): Promise<string[]> {
    return [...this.objects.keys()]
      .filter((name) => name.startsWith(folder) && name > after)
      .toSorted()
      .slice(0, limit);
  }

  async remove(names: readonly string[]): Promise<void> {
    for (const name of names) this.objects.delete(name);
  }
}
