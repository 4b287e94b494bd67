import { type DestinationStream, type Logger, pino } from "pino";

/**
 * Creates the logger of a gateway, and of a node in the same process: JSON lines, in which keys, signatures and secrets
 * never appear.
 */
export function createLogger(level: string, destination?: DestinationStream): Logger {
  const options = {
    level,
    redact: { paths: REDACTED_PATHS, censor: "[redacted]" },
    base: { name: "lockstep" },
  };
  return pino(options, destination ?? openOutput(process.stdout.fd));
}

/** File that log lines are appended to. */
export interface LogFile extends DestinationStream {
  /** Opens the path anew, after log rotation has renamed the file. */
  reopen(): void;
}

export function openLogFile(path: string): LogFile {
  return openOutput(path);
}

/**
 * Opens the output of the log. On a full disk, or without a reader, log lines wait and are then dropped: the node works
 * on without them.
 */
function openOutput(dest: string | number): LogFile {
  const output = pino.destination({ dest, append: true, sync: true, maxLength: WAITING_CHARACTERS_MAX });
  output.on("error", () => {}); // The log is where an error would be reported.
  return output;
}

const WAITING_CHARACTERS_MAX = 1_048_576;

const SECRET_NAMES = ["x-lockstep-key", "x-lockstep-signature", "authorization", "cookie"];

const REDACTED_PATHS = [
  ...SECRET_NAMES.flatMap((name) => [
    `req.headers["${name}"]`,
    `headers["${name}"]`,
    `request.headers["${name}"]`,
  ]),
  ...["secret", "key", "signature"].flatMap((name) => [name, `*.${name}`]),
];
