import { Role } from "@lockstep/domain/contract/context";
import { ticketingContract } from "@lockstep/domain/ticketing/ticketing-contract";
import { PERSONAL_DATA } from "@lockstep/domain/ticketing/ticketing-versions";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import { poll, onLeader } from "../polling.ts";
import { officeFor } from "../site/office.ts";

/** Encrypts the names and addresses that earlier versions have stored, on the leader, as soon as version 4 is active. */
export const plainDataMigration: GatewayPlugin = async (app) => {
  const { personalData, cluster } = app;
  if (personalData === undefined) return;
  const office = officeFor(cluster, { principalId: 0, roles: Role.Operator });
  const options = onLeader(app, "personal data of earlier versions cannot be encrypted now");
  const isActive = (): boolean =>
    cluster.port.status().role === "leader" &&
    personalData.versionOf(ticketingContract.schemaId) >= PERSONAL_DATA;

  void poll({ ...options, isActive }, async () => {
    for (let count = 0; !options.signal.aborted;) {
      const plain = await office.query("ticketing.plain-data", {});
      const found = plain.contacts.length + plain.orders.length + plain.invoices.length;
      if (found === 0) {
        if (count > 0) app.log.info({ count }, "the personal data of earlier versions are encrypted");
        break;
      }
      await office.command("ticketing.encrypt-plain-data", plain);
      count += found;
    }
    return false;
  });
};
