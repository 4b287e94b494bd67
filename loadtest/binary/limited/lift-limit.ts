import type { ClusterPort } from "@lockstep/domain/contract/cluster-port";
import { MessageBuffer } from "@lockstep/domain/contract/message-buffer";
import { dailyLimit } from "@lockstep/trading/extensions/daily-limit";
import { PortChannel } from "../../orders/venue-setup.ts";

/** Raises the daily limit, so that the hooks do all their work and reject nothing. */
export async function liftLimit(port: ClusterPort): Promise<void> {
  const [protocol] = dailyLimit.protocols;
  const buffer = new MessageBuffer();
  protocol!.named("SetDailyLimit")!.fromJson({ limit: Number.MAX_SAFE_INTEGER }, buffer);
  await new PortChannel(port).request(protocol!.contract.schemaId, buffer.copy());
}
