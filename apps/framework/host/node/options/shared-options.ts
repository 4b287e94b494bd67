import { createHash } from "node:crypto";
import type { SharedSetting } from "@lockstep/cluster/consistency/shared-settings";
import type { Application } from "../../application.ts";
import { memberOf } from "./node-option.ts";
import { optionTableOf } from "./option-table.ts";
import type { NodeOptions } from "./options.ts";

/**
 * Lists the options in which nodes must not differ for long, because clients meet any node and the leader alone sends
 * emails and takes payments. They may differ during a rolling restart, so `status` only warns.
 */
export function sharedOptionsOf(application: Application, options: NodeOptions): SharedSetting[] {
  return optionTableOf(application).flatMap((row) => {
    if (row.shared === undefined) return [];
    const given = options[memberOf(row)];
    const value = row.shared === "presence" ? given !== undefined : (given as string | boolean | undefined);
    const fingerprint = createHash("sha256").update(String(value)).digest("hex").slice(0, 16);
    return { name: row.flags.split(" ")[0], fingerprint, isRequired: false };
  });
}
