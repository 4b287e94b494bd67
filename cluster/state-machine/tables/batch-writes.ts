import type { WriteDigests, WrittenPart } from "@lockstep/domain/contract/context";

/** Digests of what the declared services have written in one batch. Not replicated: each node compares them with its own past. */
export class BatchWrites implements WriteDigests {
  /** Parts of this build's services, by id. */
  readonly known: Map<number, WrittenPart> = new Map();
  readonly written: WrittenPart[] = [];
  readonly services: Set<string> = new Set();

  add(part: WrittenPart, change: number): void {
    if (!part.isWritten) this.written.push(part);
    part.isWritten = true;
    part.digest = (part.digest + change) | 0;
    part.total = (part.total + change) | 0;
  }

  clear(): void {
    if (this.services.size > 0) this.services.clear();
    for (let part = this.written.pop(); part !== undefined; part = this.written.pop()) {
      part.digest = 0;
      part.isWritten = false;
    }
  }
}
