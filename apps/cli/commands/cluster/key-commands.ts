import { randomBytes } from "node:crypto";
import { writeFileSync } from "node:fs";
import type { Credentials } from "@lockstep/gateway/client";
import { AccessClient, RejectionCode, Roles } from "@lockstep/domain/access/access-messages";
import type { SetNaming } from "@lockstep/domain/contract/contract";
import type { SecretBox } from "@lockstep/gateway/access/secret-box";
import { accepted, ClusterChannel } from "@lockstep/host/cluster-channel";
import { DEVELOPER } from "@lockstep/host/node/developer";
import { roleNamingOf } from "@lockstep/host/node/application-roles";
import { shellWord } from "@lockstep/host/node/options/command-lines";
import type { Command } from "commander";
import { isPresent } from "@lockstep/cluster/optional-file";
import { keyFileText } from "../../connection/credentials.ts";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { limitsText, rightsOf } from "../../connection/key-limits.ts";
import { roleChoices, roleParser, rolesText } from "../../connection/role-names.ts";
import { momentOf } from "../../input/moment-option.ts";
import { positiveInteger } from "../../input/positive-integer.ts";
import { secretBoxOf } from "../../node-data/node-directory.ts";
import { textTable } from "../../output/text-table.ts";
import { print } from "../../output/terminal.ts";

const TIMEOUT_MS = 10_000;
const SECRET_BYTES = 32;

interface CreateOptions {
  readonly name: string;
  readonly roles?: number;
  readonly out?: string;
  readonly rights?: number;
  readonly accounts?: string;
  readonly from?: string;
  readonly until?: number;
}

/**
 * Adds the commands that manage API keys on a node's machine. They use the cluster's secret, so they work when no API
 * key does.
 */
export function addCommands(program: Command, cluster: NamedCluster): void {
  const naming = roleNamingOf(cluster.application);
  program
    .command("create-key")
    .description("create an API key, on a node's machine; its secret is shown only once")
    .argument(
      "<principal>",
      "id of the key's principal; created if missing, as an operator unless you pass --roles",
      positiveInteger,
    )
    .option("--name <name>", "name of a new principal", "Operator")
    .option(
      "--roles <names>",
      `comma-separated roles of a new principal: ${roleChoices(naming)}`,
      roleParser(naming),
    )
    .option("--rights <names>", "rights of the key: read, or read,trade,move-money,operate", rightsOf)
    .option("--accounts <numbers>", "accounts that the key may use: 1, or 1,4")
    .option("--from <addresses>", "addresses from which the key is accepted: 192.0.2.7, or 10.0.0.0/8")
    .option("--until <time>", "time at which the key expires: 2027-01-31, or 2027-01-31T09:30:00Z", momentOf)
    .option("--out <file>", "write the key to a new file that only you can read, for use with --key-file")
    .action(async (principalId: number, options: CreateOptions) => {
      const { out } = options;
      if (out !== undefined && isPresent(out)) throw new Error(`${out} already exists: name a new file`);
      const secretBox = secretBoxOf(cluster.path);
      const credentials = await askAccess(cluster, (access) =>
        createKey(access, principalId, options, secretBox),
      );
      const text = keyFileText(credentials);
      if (out === undefined) {
        print(`${text}To sign requests with it, save these lines in a file: lockstep --key-file FILE`);
        return;
      }
      writeFileSync(out, text, { mode: 0o600, flag: "wx" });
      print(`the key is in ${out}; to sign requests with it: lockstep --key-file ${shellWord(out)}`);
    });

  program
    .command("keys")
    .description("list all principals with their roles and API keys, on a node's machine")
    .action(async () => {
      const rows = await askAccess(cluster, (access) => keyRows(access, naming));
      const head = ["principal", "name", "roles", "key", "state", "limits"];
      print(rows.length === 0 ? "no keys yet: lockstep create-key 1" : textTable(head, rows));
    });

  program
    .command("revoke-key")
    .description("revoke an API key permanently, on a node's machine")
    .argument("<key>", "name of the key, as lockstep keys lists it")
    .action(async (keyId: string) => {
      const reply = await askAccess(cluster, (access) => access.revokeApiKey({ keyId }));
      if (reply.template === "Rejected" && reply.code === RejectionCode.UnknownApiKey) {
        throw new Error(`there is no key ${keyId}; list the keys with lockstep keys`);
      }
      if (reply.template === "Rejected" && reply.code === RejectionCode.ApiKeyRevoked) {
        throw new Error(`${keyId} is already revoked`);
      }
      const { principalId } = accepted(reply);
      print(`${keyId} of principal ${principalId} is revoked: no gateway accepts it from now on`);
    });
}

function askAccess<Answer>(
  cluster: NamedCluster,
  ask: (access: AccessClient) => Promise<Answer>,
): Promise<Answer> {
  const { protocols } = cluster.application;
  return cluster.connected(({ client: port }) =>
    ask(new AccessClient(new ClusterChannel({ port, caller: DEVELOPER, protocols, timeoutMs: TIMEOUT_MS }))),
  );
}

async function createKey(
  access: AccessClient,
  principalId: number,
  { name, roles, rights = 0, accounts = "", from = "", until }: CreateOptions,
  secretBox: SecretBox,
): Promise<Credentials> {
  const made = await access.createPrincipal({
    principalId,
    roles: roles ?? Roles.Operator,
    name,
    subject: "",
  });
  const isThere = made.template === "Rejected" && made.code === RejectionCode.PrincipalExists;
  if (!isThere) accepted(made);
  else if (roles !== undefined) {
    throw new Error(`principal ${principalId} already exists and has roles: omit --roles`);
  }
  const key = `key-${randomBytes(8).toString("hex")}`;
  const secret = randomBytes(SECRET_BYTES).toString("hex");
  const encryptedSecret = secretBox.seal(key, Buffer.from(secret));
  accepted(await access.createApiKey({ principalId, keyId: key, encryptedSecret }));
  if (rights !== 0 || accounts !== "" || from !== "" || until !== undefined) {
    accepted(await access.limitApiKey({ keyId: key, rights, accounts, addresses: from, expiresAtUs: until }));
  }
  return { key, secret };
}

/** Lists a row for each key, and one for each principal without a key. */
async function keyRows(access: AccessClient, naming: SetNaming): Promise<(string | number)[][]> {
  const rows: (string | number)[][] = [];
  for (let afterPrincipalId = 0; ;) {
    const { principals, isLast } = accepted(await access.principals({ afterPrincipalId }));
    const lists = await Promise.all(principals.map(({ principalId }) => access.apiKeys({ principalId })));
    for (const [at, { principalId, name, roles, isEnabled }] of principals.entries()) {
      const { keys } = accepted(lists[at]);
      const who = [principalId, name, rolesText(roles, naming)];
      if (keys.length === 0) rows.push([...who, "", "", ""]);
      for (const each of keys) {
        const state = each.isRevoked ? "revoked" : isEnabled ? "good" : "disabled";
        rows.push([...who, each.keyId, state, limitsText(each)]);
      }
      afterPrincipalId = principalId;
    }
    if (isLast) return rows;
  }
}
