import { fromHome } from "@lockstep/host/options/home-path";
import { integer, type NodeOption } from "@lockstep/host/options/node-option";
import type {} from "@lockstep/host/options/options";

declare module "@lockstep/host/options/options" {
  interface NodeOptions {
    /** Port for FIX clients; undefined for none. */
    readonly fixPort?: number | undefined;
    /** Directory with certificate.pem and key.pem for that port; undefined for connections without TLS. */
    readonly fixTls?: string | undefined;
  }
}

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
];
