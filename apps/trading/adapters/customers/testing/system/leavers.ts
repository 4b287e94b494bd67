import { ownerName } from "@lockstep/cluster/personal/key-table";
import { identifyingAs } from "@lockstep/cluster/personal/personal-texts";
import { IDENTITY_KEY } from "@lockstep/domain/access/personal-texts";
import { OWNER_KEY } from "@lockstep/domain/accounts/personal-texts";
import { filesWith } from "@lockstep/test-kit/files-with";
import type { Random } from "@lockstep/test-kit/drawing/random";
import type { SystemCluster } from "@lockstep/test-kit/system/system-cluster";
import type { SystemNode } from "@lockstep/test-kit/system/system-node";
import { customers } from "../../feature.ts";
import { PERSONAL_DATA } from "../../service/versions.ts";

export const UNREADABLE = "the erased are unreadable, and all others readable";
/** Every text about a leaver has it. */
const LEAVER = "Leaver-Mirabelle";

interface Leaver {
  readonly principalId: number;
  readonly accountId: number;
}

/** Staff enrol customers, write notes about them, and erase them. A lost answer makes their client retry any of these steps. */
export class Leavers {
  readonly #erased: Leaver[] = [];

  constructor(private readonly cluster: SystemCluster) {}

  async turnOver(random: Random): Promise<void> {
    const { operator, world } = this.cluster;
    await world.sleep(random.exponential(1_000));
    if (!this.#isEncrypting()) return;
    const principalId = this.cluster.newPrincipalId();
    const [name, mail] = [`${LEAVER} ${principalId}`, `${LEAVER}.${principalId}@example.org`];
    await operator.command("access.create-principal", { principalId, name, roles: ["trader"] });
    await operator.command("access.link-identity", { principalId, kind: "mail", identity: mail });
    const { accountId } = await operator.command("accounts.open-account", { ownerPrincipalId: principalId });
    await operator.command("customers.enrol-customer", { accountId, name, mail, level: 1 });
    await operator.command("customers.close-customer", { accountId, note: `${name} has asked` });
    const read = await operator.query("customers.customer", { accountId });
    world.check(UNREADABLE, read.name === name, () => `${name} reads as "${read.name}"`);
    await operator.command("customers.erase-customer", { accountId });
    this.#erased.push({ principalId, accountId });
    world.count("customers erased");
  }

  /** Searches the answers, the files and the keys of a node, once all is quiet. */
  async check(node: SystemNode): Promise<void> {
    const { world } = this.cluster;
    const client = this.cluster.clientOf([node.url], 10_000);
    for (const { principalId, accountId } of this.#erased) {
      const answers = JSON.stringify([
        await client.query("customers.customer", { accountId }),
        await client.query("access.principal", { principalId }),
        await client.query("access.identities", { principalId }),
      ]);
      world.check(
        UNREADABLE,
        !new RegExp(LEAVER, "i").test(answers),
        () => `${node.name} answers ${answers}`,
      );
    }
    const found = filesWith(node.directory, new RegExp(LEAVER, "i"));
    world.check(
      UNREADABLE,
      found.length === 0,
      () => `${node.name} has an erased customer in ${found.join(", ")}`,
    );
    const keys = node.running!.node.node.personal!;
    const kept = this.#erased.filter(
      ({ principalId }) =>
        keys.numberOf({ name: ownerName(0, OWNER_KEY, principalId) }) ??
        keys.numberOf({
          text: identifyingAs(IDENTITY_KEY, `${LEAVER}.${principalId}@example.org`.toLowerCase()),
          isExact: true,
        }),
    );
    world.check(UNREADABLE, kept.length === 0, () => `${node.name} has keys of ${JSON.stringify(kept)}`);
  }

  /** False until an upgrade has activated the versions. */
  #isEncrypting(): boolean {
    const machine = this.cluster.leader?.running?.node.node.applier.machine;
    // @before customers 3
    const { version = 0 } = machine?.services.find(customers.protocols[0]!.contract.schemaId) ?? {};
    return version >= PERSONAL_DATA && machine!.knowsRetries;
  }
}
