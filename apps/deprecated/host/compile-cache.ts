import { join } from "node:path";

/** Environment that lets a process keep its compiled code in a data directory, for a faster next start. */
export function compileCacheIn(data: string): { readonly NODE_COMPILE_CACHE: string } {
  return { NODE_COMPILE_CACHE: join(data, "compiled") };
}
