/** Ports that a cluster of five with default ports leaves free. */
const OTHER_PORTS = "--port 8180 --client-port 9201 --peer-port 9301";

/** Formats an error of a start: without a stack if its user can act on it, else with one. */
export function startError(error: unknown): string {
  if (!(error instanceof Error)) return String(error);
  const { code } = error as NodeJS.ErrnoException;
  if (code === "EADDRINUSE") {
    return `${error.message}: another process listens there. Stop it, or choose other ports, such as ${OTHER_PORTS}`;
  }
  if (code === undefined) return error.stack ?? error.message;
  // Messages of the system include the code already.
  return error.message.includes(code) ? error.message : `${code}: ${error.message}`;
}
