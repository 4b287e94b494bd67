import { createHash } from "node:crypto";
import type { SharedSetting } from "@lockstep/cluster/consistency/shared-settings";
import type { NodeOptions } from "./options.ts";

/**
 * Lists the options in which nodes must not differ for long, because clients meet any node and the leader alone sends
 * emails and takes payments. They may differ during a rolling restart, so `status` only warns.
 */
export function sharedOptionsOf(options: NodeOptions): SharedSetting[] {
  const values = {
    "--production": options.production,
    "--public-url": options.publicUrl,
    // Paths and addresses may be each machine's own.
    "--site": options.site !== undefined,
    "--mail": options.mail !== undefined,
    "--mail-from": options.mailFrom,
    "--payments": options.payments,
    "--openid": options.openid,
    "--openid-client": options.openidClient,
    "--publish": options.publish !== undefined,
  };
  return Object.entries(values).map(([name, value]) => ({
    name,
    fingerprint: createHash("sha256").update(String(value)).digest("hex").slice(0, 16),
    isRequired: false,
  }));
}
