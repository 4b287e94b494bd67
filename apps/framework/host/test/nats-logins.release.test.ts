import { readdirSync, readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { jetstreamManager } from "@nats-io/jetstream";
import { afterEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { freePortsInRow } from "@lockstep/cluster/transport/free-ports";
import { ClusterProcesses } from "@lockstep/test-kit/processes/cluster-processes";
import { DepositLedger } from "@lockstep/test-kit/processes/deposit-ledger";
import { natsMissing, NatsServers } from "@lockstep/test-kit/processes/nats-servers";
import { NodeProcess } from "@lockstep/test-kit/processes/node-process";
import { descendantsOf } from "@lockstep/test-kit/processes/process-tree";
import { lockstep, makeDirectory, Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";
import { parseLogAddress } from "../features/jetstream/log-address.ts";
import { openLogConnection } from "../features/jetstream/log-connection.ts";
import { closeNats, connectNats } from "../features/nats-connection.ts";
import { JetStream } from "../features/publish/jet-stream.ts";
import { parseStreamAddress } from "../features/publish/stream-address.ts";
import { CredentialsIssuer, inFiles, inVariables, LOGIN_KINDS } from "./nats-credentials.ts";

if (natsMissing !== undefined) console.warn(natsMissing);

afterEach(stopProcesses);
afterEach(() => void vi.unstubAllEnvs());

function setVariables(variables: Record<string, string>): void {
  for (const [name, value] of Object.entries(variables)) vi.stubEnv(name, value);
}

async function connectTo(url: string, lines: string[] = []): ReturnType<typeof connectNats> {
  const log = (facts: object, text: string): void => void lines.push(JSON.stringify(facts) + text);
  const connection = await connectNats({ ...parseLogAddress(url, "test"), logger: { info: log, warn: log } });
  onTestFinished(() => closeNats(connection));
  return connection;
}

/** More than the two refusals after which the client would give up by default. */
async function untilRefused(servers: NatsServers, count: number): Promise<void> {
  const before = servers.refusedLogins;
  await until(() => servers.refusedLogins >= before + count, "NATS refuses some logins");
}

function filesWith(secret: string, directory: string): string[] {
  return readdirSync(directory, { recursive: true, encoding: "utf8" }).filter((name) => {
    const path = join(directory, name);
    return statSync(path).isFile() && readFileSync(path).includes(secret);
  });
}

describe.skipIf(natsMissing !== undefined).each(LOGIN_KINDS)("over TLS, the %s", (kind) => {
  test("in variables opens a log and an event stream, and a wrong one is refused without being quoted", async () => {
    const issuer = new CredentialsIssuer();
    const [wrong, right] = [issuer.issue(kind), issuer.issue(kind)];
    const url = (await NatsServers.start(1, right)).address.replace("nats:", "tls:");
    setVariables({ ...inVariables(wrong), ...inVariables(right, "LOCKSTEP_NATS_PUBLISH_") });
    await (await JetStream.open(parseStreamAddress(url), 1)).close();
    const { message } = (await openLogConnection(parseLogAddress(url, "test")).catch(
      (e: unknown) => e,
    )) as Error;
    expect(message).toContain(new URL(url).host);
    expect(message).not.toContain(wrong.secret);

    setVariables(inVariables(right));
    await closeNats((await openLogConnection(parseLogAddress(url, "test"))).connection);
  });

  test("in files is replaced in each part, with the authority, while the connection is open, and the files are missing meanwhile", async () => {
    const [issuer, directory, lines] = [new CredentialsIssuer(), makeDirectory(), [] as string[]];
    const first = issuer.issue(kind);
    const servers = await NatsServers.start(1, first);
    setVariables(inFiles(first, directory));
    const connection = await connectTo(servers.address, lines);
    const { streams } = await jetstreamManager(connection, { timeout: 500, checkAPI: false });

    issuer.renewAuthority();
    const second = issuer.issue(kind);
    expect(Object.keys(first.values).filter((name) => first.values[name] === second.values[name])).toEqual(
      [],
    );
    for (const name of Object.keys(first.values)) rmSync(join(directory, name));
    writeFileSync(join(directory, "CA"), second.values["CA"]!);
    await servers.reload(second.settings);
    await until(() => lines.some((line) => line.includes("lost the connection")));
    if (kind !== "client certificate") await untilRefused(servers, 4);
    inFiles(second, directory);

    await until(
      () =>
        streams
          .names()
          .next()
          .then(
            () => true,
            () => false,
          ),
      "the connection works again",
    );
    expect(lines.filter((line) => line.includes(first.secret) || line.includes(second.secret))).toEqual([]);
  });
});

describe.skipIf(natsMissing !== undefined)("with a NATS server", () => {
  test.for([
    ["a token", 'token: "s@fe"', "s%40fe"],
    ["a user and a password", 'user: venue, password: "s@fe"', "venue:s%40fe"],
    ["a user who needs no password", "users: [{ user: venue }]", "venue"],
  ])("a URL logs in with %s", async ([, access, login]) => {
    const { address } = await NatsServers.start(1, { settings: `authorization { ${access}, timeout: 60 }` });
    await expect(connectTo(address)).rejects.toThrow("refuses the login");
    expect((await connectTo(address.replace("//", `//${login}@`))).isClosed()).toBe(false);
  });

  test("a certificate for another address is refused, and so is one of an unknown authority", async () => {
    const credentials = new CredentialsIssuer("IP:127.0.0.2").issue("token");
    const url = (await NatsServers.start(1, credentials)).address.replace("nats:", "tls:");
    await expect(connectTo(url)).rejects.toThrow(/self.signed/);
    setVariables(inVariables(credentials));
    await expect(connectTo(url)).rejects.toThrow("does not match certificate");
  });

  test("a cluster takes and publishes commands again after its credentials have changed, and the CLI moves its log", async () => {
    const [issuer, directory] = [new CredentialsIssuer(), makeDirectory()];
    const [first, second] = [issuer.issue("nkey"), issuer.issue("nkey")];
    const servers = await NatsServers.start(1, first);
    const environment = inFiles(first, directory);
    const cluster = await ClusterProcesses.start(2, {
      args: [
        "--log",
        servers.address,
        "--publish",
        `${servers.address}/bank`,
        "--no-history",
        "--log-level=warn",
      ],
      processOptions: () => ({ environment }),
    });
    const ledger = await DepositLedger.open(cluster.client(), { sendEveryMs: 20 });
    ledger.startSending();
    setVariables(environment);
    const { streams } = await jetstreamManager(await connectTo(servers.address));
    const subject = `bank.accounts.balances.${ledger.accountId}`;
    const published = async (): Promise<number> => {
      // It fails until a node has created the stream, and while this connection logs in again.
      const info = await streams.info("bank", { subjects_filter: subject }).catch(() => undefined);
      return info?.state.subjects?.[subject] ?? 0;
    };
    await until(async () => (await published()) > 10, "deposits are published");

    await servers.reload(second.settings);
    await untilRefused(servers, 20);
    await cluster.nodeOf(1).prints(/NATS refuses the login/);
    const isNamed = async (): Promise<boolean> =>
      JSON.stringify(await cluster.status(1)).includes("NATS refuses the login");
    await until(isNamed, "the status names the cause");
    inFiles(second, directory);
    const before = ledger.acknowledged;
    await until(() => ledger.acknowledged > before + 10, "deposits are acknowledged again");
    await ledger.stopSending();
    await until(async () => !(await isNamed()), "the status no longer names it");

    expect(await ledger.problems(cluster.client())).toEqual([]);
    await until(async () => (await published()) >= ledger.acknowledged, "each deposit is published");
    expect(await published()).toBeLessThanOrEqual(ledger.sent);

    await cluster.stop();
    const moved = `${servers.address}/moved`;
    for (const args of [
      ["export", "--to", moved],
      ["import", "--from", moved, "--into", join(directory, "back")],
    ]) {
      const cli = new Program("apps/cli/dist/main.js", ["log", ...args, "--data", cluster.data], {
        environment,
      });
      expect(await cli.ended).toMatchObject({ code: 0, stderr: "" });
    }
  });

  test("a local cluster waits for its server, names it, and keeps the URL's password out of every output", async () => {
    const secret = "invented-secret";
    const servers = await NatsServers.start(1, {
      away: [0],
      settings: `authorization { user: venue, password: ${secret} }`,
    });
    const url = servers.address.replace("//", `//venue:${secret}@`);
    const [data, port] = [makeDirectory(), await freePortsInRow(9)];
    const ports = [`--port=${port}`, `--client-port=${port + 3}`, `--peer-port=${port + 6}`];
    const args = ["--data", data, "--gateways=0", ...ports, "--log", url, `--publish=${url}/bank`];
    const starter = new Program("apps/framework/testing/dist/main.js", args);
    await starter.prints(new RegExp(`NATS at ${new URL(url).host} cannot be reached`));
    await servers.startServer(0);
    await starter.prints(/Ctrl-C/);

    const children = descendantsOf(starter.pid);
    const outputs = children.map((pid) => readFileSync(`/proc/${pid}/cmdline`, "utf8"));
    expect(outputs.join()).toContain(servers.address);
    for (const command of ["status", "doctor"]) {
      outputs.push(JSON.stringify(await lockstep(command, "--data", data)));
    }
    outputs.push(await (await fetch(`http://127.0.0.1:${port}/metrics`)).text());
    process.kill(Number(readFileSync(join(data, "node-3", "pid"), "utf8")));
    await starter.prints(/To restart it/);
    await starter.terminate();
    expect([...outputs, starter.output].filter((text) => text.includes(secret))).toEqual([]);
    expect(filesWith(secret, data)).toEqual([]);
  });

  test("a node removes the password that an earlier release has stored", async () => {
    const servers = await NatsServers.start(1, {
      settings: "authorization { user: venue, password: invented }",
    });
    const url = servers.address.replace("//", "//venue:invented@");
    const cluster = await ClusterProcesses.start(2, { args: ["--log", url] });
    await cluster.terminate(2);
    writeFileSync(join(cluster.directoryOf(2), "log-address"), `${url}\n`);
    await cluster.startNodes(2);
    await cluster.stop();
    expect(filesWith("invented", cluster.data)).toEqual([]);
  });

  test("a node serves while the server of --publish is down, names it, and publishes when it is up", async () => {
    const servers = await NatsServers.start(1, { away: [0] });
    const node = await NodeProcess.startInProcess({
      args: ["--publish", `${servers.address}/bank`, "--no-history"],
    });
    await until(() => node.output.includes(`NATS at ${new URL(servers.address).host} cannot be reached`));
    await servers.startServer(0);
    const { streams } = await jetstreamManager(await connectTo(servers.address));
    await until(
      () =>
        streams.info("bank").then(
          ({ state }) => state.messages > 0,
          () => false,
        ),
      "events arrive",
    );
    expect(node.output).not.toContain('"stack"');
  });
});
