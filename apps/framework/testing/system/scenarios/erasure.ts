import { cpSync, existsSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { StoredKeys } from "@lockstep/cluster/personal/stored-keys";
import type { LockstepClient } from "@lockstep/gateway/client/client";
import type { LockstepError } from "@lockstep/gateway/client/lockstep-error";
import type { Application } from "@lockstep/host/application";
import type { SystemMutant, SystemScenario } from "../scenario.ts";
import { type AnyApi, SystemCluster } from "../system-cluster.ts";
import type { SystemNode } from "../system-node.ts";
import { damageFile, type Fault, trouble } from "../trouble.ts";
import { withGuestList } from "./guest-list.ts";

const READABLE = "the erased are unreadable, and all others readable";
const LIMITS = { personalKeysMax: 28, personalKeysPerDayMax: 3, provisionalKeyKeptUs: 2_000_000 };
/** Guests who are never erased, and later ones who are known at a time. */
export const REGULARS = 6;
const VISITORS = 3;

interface ListedGuest {
  readonly guestId: number;
  readonly name: string;
  readonly token: string;
  readonly answers?: { readonly wish?: string };
}

/**
 * A venue registers and erases ten times as many guests as it has room for keys, while keyrings are damaged and lost. Others send
 * commands that are forbidden or rejected, and type the tokens that they have seen.
 */
export function erasureScenario(application: Application): SystemScenario {
  const deployed = withGuestList(application);
  return {
    name: "erasure",
    async play(world) {
      const cluster = await SystemCluster.start(world, { application: deployed, limits: LIMITS });
      const venue = new Venue(cluster);
      for (let count = 0; count < REGULARS; count++) await venue.register();
      const backup = join(world.directory, "backup");
      cpSync(keyringOf(cluster.leader!), backup, { recursive: true });
      const random = world.newRandom();
      const pester = async (
        principalId: number,
        role: string,
        isWelcome: boolean,
      ): Promise<() => Promise<void>> => {
        const client = cluster.connect(await cluster.addUser(principalId, [role]));
        return async () => {
          const guest = { guestId: 0, isWelcome, email: `${random.below(1e9)}@example.org`, name: "Eve" };
          // Some callers lack the role on purpose.
          await client.command("guests.register", guest).catch(() => world.count("commands refused"));
          await world.sleep(random.exponential(400));
        };
      };
      const rejected = async (): Promise<void> => {
        await venue.register(false);
        await world.sleep(700);
      };
      const users = [
        () => venue.turnOver().then(() => world.sleep(random.exponential(60))),
        () => venue.look(random.pick(cluster.nodes), false).then(() => world.sleep(400)),
        rejected,
        await pester(101, "viewer", true),
        await pester(102, "trader", false),
      ];
      // A node alone can lose its only keyring. Its operator then does what the node advises.
      const operating = setInterval(() => void restoreIfAdvised(cluster, backup), 2_000);
      await trouble([cluster], { seconds: 15, users, faults: { "keyrings damaged": damageKeyring } });
      while (venue.count < 10 * LIMITS.personalKeysMax) await venue.turnOver();
      clearInterval(operating);
      // Most of the file is tombstones by now, so this aims at the keys of the regulars.
      const folder = keyringOf(random.pick(cluster.nodes));
      for (const path of readdirSync(folder).map((name) => join(folder, name))) {
        writeFileSync(path, readFileSync(path).fill(0, 64, 192));
      }
      await world.sleep(3_000);
      for (const node of cluster.nodes) await venue.look(node, true);
    },
  };
}

/** Registers and erases guests, and knows what each of them has to read as. */
export class Venue {
  count = 0;
  /** Guests whose erasure was asked for, and confirmed: up to these ids, apart from the regulars. */
  #erasing = REGULARS;
  #erased = REGULARS;
  readonly #wishes = new Map<number, string>();
  #seenToken = "";
  readonly #client: LockstepClient<AnyApi>;

  constructor(private readonly cluster: SystemCluster) {
    this.#client = cluster.connect(cluster.key);
  }

  async register(isWelcome = true): Promise<void> {
    const { world } = this.cluster;
    const guestId = isWelcome ? ++this.count : 1e6 + world.random.below(1e6);
    const wish = this.#seenToken;
    this.#wishes.set(guestId, wish);
    const guest = { guestId, isWelcome, email: emailOf(guestId), name: nameOf(guestId), answers: { wish } };
    await this.#send("guests.register", guest, "UNWELCOME");
    world.count(isWelcome ? "guests registered" : "commands refused");
  }

  async turnOver(): Promise<void> {
    await this.register();
    if (this.count - this.#erased <= VISITORS) return;
    await this.#send("guests.forget", { email: emailOf(++this.#erasing) });
    this.#erased = this.#erasing;
    this.cluster.world.count("guests erased");
  }

  /** Reads the list from one node; when all is quiet, from its disk too. */
  async look(node: SystemNode, isQuiet: boolean): Promise<void> {
    const { world } = this.cluster;
    const erased = this.#erased;
    const client = this.cluster.clientOf([node.url], isQuiet ? 10_000 : 1_000);
    const guests: ListedGuest[] = await client.query("guests.list", {}).then(
      (reply) => reply.guests as ListedGuest[],
      (error: Error) => (world.check(READABLE, !isQuiet, () => `${node.name}: ${error.message}`), []),
    );
    const onDisk = new StoredKeys(node.directory);
    for (const { guestId, name, token, answers } of guests) {
      const mayBeErased = guestId > REGULARS && guestId <= this.#erasing;
      const check = (where: string, found: string): void => {
        const isRight =
          found === "" ? mayBeErased : found === nameOf(guestId) && !(mayBeErased && guestId <= erased);
        world.check(
          READABLE,
          isRight,
          () => `${where} has guest ${guestId} as "${found}"; guests ${REGULARS + 1} to ${erased} are erased`,
        );
      };
      check(node.name, name);
      if (isQuiet) {
        check(
          `the disk of ${node.name}`,
          attempt(() => onDisk.reveal(token)),
        );
      }
      const [typed, shown] = [this.#wishes.get(guestId), answers?.wish ?? ""];
      world.check(
        "a principal receives only what it may ask for",
        shown === typed,
        () => `${typed} comes back as "${shown}"`,
      );
      world.count("guests read");
    }
    this.#seenToken = guests[0]?.token ?? this.#seenToken;
  }

  /** Sends a command until it is confirmed, or rejected as expected. Both commands may be applied twice. */
  async #send(path: string, fields: object, expected?: string): Promise<void> {
    const { world } = this.cluster;
    for (const untilMs = world.nowMs + 120_000; ; await world.sleep(500)) {
      const error = await this.#client.command(path, fields).then(
        () => undefined,
        (thrown: LockstepError) => thrown,
      );
      if (error === undefined || error.code === expected) return;
      world.note(`${path}: ${error.code}`);
      world.check(
        "steady use fills no table",
        error.code !== "PERSONAL_KEYS_FULL",
        () => `guest ${this.count}: ${error.message}`,
      );
      world.check(READABLE, world.nowMs < untilMs, () => `${path} fails for good: ${error.message}`);
    }
  }
}

const damageKeyring: Fault = async ({ nodes, world }, random) => {
  const node = nodes.find(({ isDamaged }) => isDamaged) ?? random.pick(nodes);
  const folder = keyringOf(node);
  const [name] = existsSync(folder) ? readdirSync(folder) : [];
  if (name === undefined) return;
  node.isDamaged = nodes.length > 1;
  const isStopped = random.chance(0.5);
  if (isStopped) node.kill();
  world.note(`${node.name}: the keyring ${damageFile(join(folder, name), random)}`);
  if (!isStopped) return;
  await world.sleep(300);
  node.start();
};

async function restoreIfAdvised({ nodes, world }: SystemCluster, backup: string): Promise<void> {
  if (nodes.length > 1) return;
  const [node] = nodes as [SystemNode];
  // A node that is down gives no advice.
  const health = await fetch(`${node.url}/readyz`)
    .then((answer) => answer.text())
    .catch(() => "");
  if (!health.includes("from any backup")) return;
  world.note("the operator copies the keyring from the first backup");
  world.count("keyrings restored");
  cpSync(backup, keyringOf(node), { recursive: true });
}

function attempt(read: () => string): string {
  try {
    return read();
  } catch (error) {
    return (error as Error).message;
  }
}

const keyringOf = ({ directory }: SystemNode): string => join(directory, "keyring");
const emailOf = (guestId: number): string => `guest${guestId}@example.org`;
const nameOf = (guestId: number): string => `Guest ${guestId}`;

/** Faults that the keyring once had. */
export const ERASURE_MUTANTS: readonly SystemMutant[] = [
  {
    name: "a node that decrypts tokens in unmarked custom fields",
    scenario: "erasure",
    invariant: "a principal receives only what it may ask for",
    edits: [
      {
        module: "/personal/personal-texts.js",
        from: "withPersonalMembers(field, text, (value) => reveal(value) || undefined)",
        to: 'text.replaceAll(new RegExp(TOKEN_PATTERN, "g"), reveal)',
      },
    ],
  },
  {
    name: "a keyring whose damaged keys pass as erased",
    scenario: "erasure",
    invariant: READABLE,
    edits: [
      {
        module: "/personal/keyring-keeper.js",
        from: "this.parts.wasRestored && !keyring.hasTombstones",
        to: "keyring.isSaved",
      },
    ],
  },
  {
    name: "a running node that leaves damaged keys in its file",
    scenario: "erasure",
    invariant: READABLE,
    edits: [
      {
        module: "/personal/keyring.js",
        from: "!this.isHole(number) && !slotIn(",
        to: "!this.isHole(number) && (slotIn(found, number).length < SLOT_BYTES || isTombstone(slotIn(wanted, number))) && !slotIn(",
      },
    ],
  },
  {
    name: "a table in which destroyed keys keep their places",
    scenario: "erasure",
    invariant: "steady use fills no table",
    edits: [
      {
        module: "/personal/key-assignment.js",
        from: "const fits = this.notesUses",
        to: "const fits = false",
      },
    ],
  },
  {
    name: "a leader that keeps the keys of rejected commands",
    scenario: "erasure",
    invariant: "steady use fills no table",
    edits: [{ module: "/personal/key-assignment.js", from: "keys.provisional.size === 0", to: "true" }],
  },
];
