import { type Context, Role, type StateReader, type StateWriter } from "@lockstep/domain/contract/context";
import { defineContract } from "@lockstep/domain/contract/define-contract";
import { u32 } from "@lockstep/domain/contract/fields";
import { protocol } from "@lockstep/domain/contract/protocol";
import * as codec from "@lockstep/domain/contract/runtime";
import { isTransient, type LockstepError } from "@lockstep/gateway/client";
import { access, defineFeature } from "@lockstep/host/features";
import { type Actor, defineActor } from "../actor.ts";
import { checkChannels } from "../checkers/channels.ts";
import type { Key, SystemCluster } from "../system-cluster.ts";

const fields = { number: u32("number of the newest secret") };
const roles = Role.Operator;
const contract = defineContract({
  name: "vault",
  schemaId: 249,
  version: 1,
  doc: "Has a private channel without a key, as a venue's books do.",
  commands: { Add: { id: 1, doc: "Adds a secret.", roles, fields: {}, reply: "Newest" } },
  queries: { Read: { id: 2, doc: "Returns the newest secret.", roles, fields: {}, reply: "Newest" } },
  replies: { Newest: { id: 3, doc: "The newest secret.", fields } },
  events: { Added: { id: 4, doc: "A secret was added.", channel: "secrets", fields } },
  channels: { secrets: { doc: "New secrets.", image: "Read", private: true } },
});
const messages = new codec.ContractMessages(contract);
const { Added, Newest } = messages.encoders();

class Vault {
  private number = 0;

  onAdd(_command: unknown, context: Context): void {
    new Newest().reply(context).set({ number: ++this.number });
    new Added().publish(context).set({ number: this.number });
  }

  onRead(_query: unknown, context: Context): void {
    new Newest().reply(context).set({ number: this.number });
  }

  takeSnapshot(writer: StateWriter): void {
    writer.entity("vault", this.number);
  }

  loadSnapshot(reader: StateReader): void {
    this.number = reader.entity("vault")!;
  }
}

const makeService = codec.serviceMaker<codec.HandlersOf<typeof contract>>(messages);
const vault = defineFeature({
  name: "vault",
  services: () => [makeService(new Vault())],
  protocols: [protocol(contract, messages.codecs())],
});

const LOSSES: readonly ((keyId: string, principalId: number) => [string, object])[] = [
  (keyId) => ["access.revoke-api-key", { keyId }],
  (keyId) => ["access.limit-api-key", { keyId, rights: ["trade"] }],
  (_keyId, principalId) => [
    "access.change-principal",
    { principalId, name: "former", roles: ["viewer"], isEnabled: true },
  ],
];

/**
 * Staff follow a private channel until they lose their key, its rights or their role. None may learn a secret that is added
 * after that, whichever node it is connected to and however far that is behind; nor may a customer learn any.
 */
export const secretsScenario: Actor = defineActor({
  name: "secrets",
  features: [access, vault],
  mustSee: ["subscribers dismissed", "refused streams tried"],
  async act(stage) {
    const cluster = await stage.start();
    const { operator, world } = cluster;
    const add = async (): Promise<number> => (await operator.command("vault.add", {})).number;
    await cluster.addUser(cluster.newPrincipalId(), ["operator"]); // The last operator cannot be dismissed.
    const customerId = cluster.newPrincipalId();
    const customer = await cluster.addUser(customerId, ["trader"]);

    const [random, others] = [world.newRandom(), world.newRandom()];
    const dismissOne = async (): Promise<void> => {
      const principalId = cluster.newPrincipalId();
      const key = await cluster.addUser(principalId, ["operator"]);
      let firstForbidden = Infinity;
      let newest = 0;
      const check = (): void => {
        const detail = (): string =>
          `principal ${principalId} got secret ${newest}, added after it lost its rights`;
        world.check("a principal receives only what it may ask for", newest < firstForbidden, detail);
      };
      const learn = ({ number }: { readonly number: number }): void => {
        newest = Math.max(newest, number);
        check();
      };
      cluster
        .connect(key)
        .subscribe({ channel: "vault.secrets" }, { onImage: learn, onEvent: ({ body }) => learn(body) });
      await world.sleep(random.exponential(1_000));
      await operator.command(...random.pick(LOSSES)(key.key, principalId));
      await world.sleep(random.pick([0, 50]));
      firstForbidden = await add();
      check();
      world.count("subscribers dismissed");
    };

    const addOften = (): Promise<void> => add().then(() => world.sleep(others.exponential(500)));
    await stage.trouble({ seconds: 12, users: [addOften, dismissOne] });
    const refused = await checkChannels(random.pick(cluster.urls), customer, [{ channel: "vault.secrets" }]);
    world.count("refused streams tried", refused);
    if (cluster.deployment.hasFiles === true) await checkRejections(cluster, customerId, customer);
  },
});

/** Checks that a caller finds its own rejected commands, and not those of an operator. */
async function checkRejections(cluster: SystemCluster, principalId: number, key: Key): Promise<void> {
  const { operator, world } = cluster;
  const client = cluster.connect(key);
  for (const sender of [operator, client]) {
    // No such user exists.
    const sent = sender.command("access.revoke-all-api-keys", { principalId: 2 ** 31 });
    await sent.catch(() => world.count("commands refused")); // The list of rejections has the reason.
  }
  const page = await client.query("history.rejections", {}).catch((error: LockstepError) => {
    if (!isTransient(error.code)) throw error;
  });
  if (page === undefined) return; // Other actors may still be making trouble.
  const rows = page.rejections as { principalId: number }[];
  const isOwn = rows.every((row) => row.principalId === principalId);
  const detail = (): string => `principal ${principalId} gets ${JSON.stringify(rows)}`;
  world.check("a principal receives only what it may ask for", isOwn, detail);
  world.count("own rejections found", rows.length);
}
