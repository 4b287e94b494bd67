import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { Agent, request } from "node:https";
import { connect } from "node:net";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { repositoryRoot } from "@lockstep/host/node/application-folder";
import { until } from "../until.ts";
import { makeDirectory, Program } from "./program.ts";

export type BalancerKind = "haproxy" | "nginx";

export interface BalancedRequest {
  readonly method?: string;
  readonly headers?: Readonly<Record<string, string>>;
  readonly body?: string;
  /** Address of the client, on the loopback interface. */
  readonly localAddress?: string;
}

export interface BalancedAnswer {
  /** 0 if no answer came. */
  readonly status: number;
  readonly text: string;
}

const FILES = { haproxy: "haproxy.cfg", nginx: "nginx.conf" };

/**
 * The real HAProxy or nginx with its configuration from `docs/deploy`, in which only addresses, paths and the user
 * differ. `stopProcesses` ends it.
 */
export class LoadBalancer {
  /** Trusts the balancer's certificate. */
  readonly agent: Agent;

  private constructor(
    readonly url: string,
    private readonly directory: string,
  ) {
    this.agent = new Agent({ keepAlive: true, ca: readFileSync(this.certificatePath) });
  }

  get certificatePath(): string {
    return join(this.directory, "site.pem");
  }

  /** @param nodeUrls gateways of nodes 1 to 3 @throws Error if the program is not installed */
  static async start(kind: BalancerKind, nodeUrls: readonly string[]): Promise<LoadBalancer> {
    const directory = makeDirectory();
    makeCertificate(directory);
    const [plainPort, tlsPort] = await freePorts(2);
    const path = join(directory, FILES[kind]);
    const configuration = readFileSync(join(repositoryRoot, "docs/deploy", FILES[kind]), "utf8")
      .replaceAll(/^ *(user|group|log) .*\n/gm, "")
      .replaceAll(/\/(etc|run|var\/log)\/(haproxy\/|nginx\/)?/g, `${directory}/`)
      .replace(/(bind :|listen )80\b/, (_, word: string) => `${word.replace(":", "")}127.0.0.1:${plainPort}`)
      .replace(/(bind :|listen )443\b/, (_, word: string) => `${word.replace(":", "")}127.0.0.1:${tlsPort}`)
      .replaceAll(/10\.0\.0\.(\d):8080/g, (_, nodeId: string) => new URL(nodeUrls[Number(nodeId) - 1]!).host)
      .replace(
        /^http \{$/m,
        ["$&", ...TEMPORARY.map((name) => `${name}_temp_path ${directory};`)].join("\n"),
      );
    writeFileSync(path, configuration);
    // One process, so that none is left when it is killed.
    const nginx = ["-e", "stderr", "-c", path, "-g", "daemon off; master_process off;"];
    const program = new Program(kind, kind === "haproxy" ? ["-db", "-f", path] : nginx, {
      environment: { PATH: `${process.env["PATH"]}:/usr/sbin` },
    });
    const balancer = new LoadBalancer(`https://127.0.0.1:${tlsPort}`, directory);
    await until(async () => {
      program.checkRunning();
      return (await balancer.send("/readyz")).status === 200;
    }, `${kind} serves`);
    return balancer;
  }

  /** Sends a request once. */
  send(path: string, { body, ...options }: BalancedRequest = {}): Promise<BalancedAnswer> {
    return new Promise((resolve) => {
      const fail = (error: Error): void => resolve({ status: 0, text: error.message });
      const asked = request(this.url + path, { ...options, agent: this.agent }, (answer) => {
        text(answer).then((whole) => resolve({ status: answer.statusCode!, text: whole }), fail);
      });
      asked.on("error", fail).end(body);
    });
  }

  /** Gives HAProxy a command at its administration socket. @returns the answer */
  async command(line: string): Promise<string> {
    const socket = connect(join(this.directory, "admin.sock"));
    socket.write(`${line}\n`);
    return (await text(socket)).trim();
  }
}

/** Folders that nginx creates at its start, by default where only root may. */
const TEMPORARY = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];

/** Writes `site.key`, and `site.pem` with the certificate and the key. */
export function makeCertificate(directory: string): void {
  const [key, pem] = [join(directory, "site.key"), join(directory, "site.pem")];
  const kind = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];
  const name = ["-subj", "/CN=lockstep", "-addext", "subjectAltName=IP:127.0.0.1"];
  const certificate = execFileSync("openssl", ["req", "-x509", ...kind, ...name, "-keyout", key], {
    stdio: "pipe",
  });
  writeFileSync(pem, Buffer.concat([certificate, readFileSync(key)]));
}
