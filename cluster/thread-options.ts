/**
 * Returns Node's options for a worker thread. It has source maps if this thread has them, because reading them slows its
 * start. It inherits no other option: those of a test's process would lead compiled code to sources.
 */
export function threadOptions(): string[] {
  return process.sourceMapsEnabled ? ["--enable-source-maps"] : [];
}
