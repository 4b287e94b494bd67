import { socketRound, type SocketsLoad } from "../against/socket-turns.ts";
import type { Builds, Round } from "../against/turns.ts";
import type { SessionProtocol } from "../gateway/sessions.ts";
import { PLAIN_SHARES } from "../orders/market-orders.ts";
import { symbolOf } from "../orders/venue-setup.ts";
import { FixGenerator } from "./fix-generator.ts";

export const fixSessions: SessionProtocol = {
  nodeFlags: (port) => ["--fix-port", `${port}`],
  open: ({ port, window, rate, venue, answers }, flow) =>
    FixGenerator.open(
      { port, window, rate, ...answers },
      { accountId: venue.accountIds[0]!, flow, symbolOf },
    ),
};

/** The load `fix` of `against`. */
export const fixRound = (builds: Builds, load: Omit<SocketsLoad, "protocol">): Promise<Round> =>
  socketRound(builds, { ...load, mix: PLAIN_SHARES, protocol: fixSessions });
