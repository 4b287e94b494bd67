import { fromHome } from "@lockstep/host/node/options/home-path";
import { integer, type NodeOption } from "@lockstep/host/node/options/node-option";
import type {} from "@lockstep/host/node/options/options";
import { readTimeOfDay } from "./session/schedule.ts";

declare module "@lockstep/host/node/options/options" {
  interface NodeOptions {
    /** Port for FIX clients; undefined for none. */
    readonly fixPort?: number | undefined;
    /** Directory with certificate.pem and key.pem for that port; undefined for connections without TLS. */
    readonly fixTls?: string | undefined;
    readonly fixPrivateTags?: boolean | undefined;
    /** Time of the daily reset, in milliseconds after midnight UTC. */
    readonly fixResetTime?: number | undefined;
  }
}

export const RESET_TIME_HELP =
  "time in UTC, such as 21:30, at which FIX sessions end and their sequence numbers are reset";
export const PRIVATE_TAGS_HELP =
  "send fields that FIX 4.4 lacks even to clients whose Logon does not ask for them";

export const fixOptions: readonly NodeOption[] = [
  {
    flags: "--fix-port <port>",
    help: "node 1's port for FIX 4.4 clients; by default there is none",
    parse: integer(0, 65_535),
    isPort: true,
  },
  {
    flags: "--fix-tls <directory>",
    help: "directory with certificate.pem and key.pem: FIX clients connect by TLS",
    parse: fromHome,
  },
  { flags: "--fix-reset-time <time>", help: RESET_TIME_HELP, parse: readTimeOfDay, shared: "value" },
  { flags: "--fix-private-tags", help: PRIVATE_TAGS_HELP },
];
