import { mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, expect, test } from "vitest";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { lockstep, makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { LONG_ELECTION_TIMEOUT } from "@lockstep/test-kit/processes/node-program";
import { InProcessNode } from "@lockstep/test-kit/processes/in-process-node";
import { until } from "@lockstep/test-kit/until";

afterEach(stopProcesses);

const NODES = [1, 2, 3];
const MAIN = "apps/exchange/dist/main.js";
const read = (name: string): string => readFileSync(join("docs/deploy", name), "utf8");

/** Splits the arguments after the program's name, as the system would. */
const argumentsOf = (command: string): string[] => command.split(`${MAIN} `)[1].trim().split(/\s+/);

/** Starts three nodes on this machine and creates the first API key on one of them. */
async function foundCluster(argumentsFor: (node: number, data: string) => readonly string[]): Promise<void> {
  const ports = await freePorts(9);
  const members = NODES.map((node, at) => `${node}=127.0.0.1:${ports.slice(3 * at, 3 * at + 3).join(":")}`);
  const data = NODES.map(() => makeDirectory());
  const programs = NODES.map((node, at) => {
    const given = argumentsFor(node, data[at]);
    return new InProcessNode(MAIN, [
      ...given.with(given.indexOf("--members") + 1, members.join()),
      "--no-history",
      LONG_ELECTION_TIMEOUT,
    ]);
  });
  await Promise.all(programs.map((program) => program.prints(/Ctrl-C/)));
  const url = `http://127.0.0.1:${ports[0]}`;
  await until(async () => (await fetch(`${url}/readyz`)).ok, "the first node is ready");
  const made = await lockstep("create-key", "1", "--data", data[0]);
  expect([made.code, made.stderr]).toEqual([0, ""]);
  const key = /key-[0-9a-f]{16}/.exec(made.stdout)?.[0];
  expect(key).toBeDefined();
  // All nodes share the secrets, so each knows the key.
  for (const directory of data) {
    const { stdout } = await lockstep("keys", "--data", directory);
    expect(stdout).toContain(key);
  }
}

test("the containers of docs/deploy/compose.yml found a cluster that takes keys", async () => {
  const secrets = join(makeDirectory(), "secrets");
  const compose = read("compose.yml");
  const init = /entrypoint: node apps\/cli\/dist\/main\.js (.+)/.exec(compose)![1];
  expect((await lockstep(...init.replace("/secrets", secrets).split(" "))).code).toBe(0);
  const entry = JSON.parse(/^ENTRYPOINT (\[.+\])$/m.exec(read("Dockerfile"))![1]) as string[];
  const commands = [...compose.matchAll(/command: (--node .+)/g)].map(([, command]) => command);
  expect(commands).toHaveLength(3);
  await foundCluster((node, data) =>
    argumentsOf(`${entry.join(" ")} ${commands[node - 1]}`).map((word) =>
      word === "/data" ? data : word === "/secrets" ? secrets : word,
    ),
  );
});

test("the unit file starts a cluster with the settings of the manual", async () => {
  const secrets = makeDirectory();
  const { stdout } = await lockstep("init", "--data", secrets);
  const settings = [
    ...readFileSync("docs/operating/deploy.md", "utf8").matchAll(/^ +(LOCKSTEP_\w+)=(.*)$/gm),
  ];
  expect(settings.map(([, name]) => name)).toEqual(["LOCKSTEP_NODE", "LOCKSTEP_MEMBERS", "LOCKSTEP_OPTIONS"]);
  const start = /^ExecStart=(.+)$/m.exec(read("lockstep.service"))![1];
  await foundCluster((node, data) => {
    mkdirSync(data, { recursive: true });
    const command = settings.reduce(
      (text, [, name, value]) => text.replace(new RegExp(`\\$\\{?${name}\\}?`), value),
      start,
    );
    const given = argumentsOf(command.replace("/var/lib/lockstep", data));
    const token = /--init (\d+)/.exec(stdout)![1];
    given[given.indexOf("--node") + 1] = `${node}`;
    given[given.indexOf("--init") + 1] = token;
    return [...given, "--secrets", secrets]; // The manual copies the two files by hand.
  });
});
