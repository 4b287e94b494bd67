import { execFileSync } from "node:child_process";
import { randomUUID } from "node:crypto";
import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import type { IncomingMessage } from "node:http";
import { request } from "node:https";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { makeDirectory, Program } from "@lockstep/test-kit/processes/program";
import { until } from "@lockstep/test-kit/until";

export const NAMESPACE = "venue";
export const CORE = `/api/v1/namespaces/${NAMESPACE}`;

/** Real etcd, API server and StatefulSet controller, on the loopback address. `stopProcesses` ends them. */
export class ControlPlane {
  private readonly directory = makeDirectory();
  private readonly token = randomUUID();
  private url = "";
  /** Self-signed, so it is its own authority. */
  certificate = "";
  key = "";

  /** Creates a namespace that admits only pods of the "restricted" Pod Security Standard. */
  async start(): Promise<void> {
    const [port, etcdPort, etcdPeerPort] = await freePorts(3);
    this.url = `https://127.0.0.1:${port}`;
    this.writeCredentials();
    const etcd = `http://127.0.0.1:${etcdPort}`;
    const store = this.run("etcd", {
      "listen-client-urls": etcd,
      "advertise-client-urls": etcd,
      "listen-peer-urls": `http://127.0.0.1:${etcdPeerPort}`,
    });
    await store.prints(/ready to serve client requests/);
    const server = this.run("kube-apiserver", {
      "etcd-servers": etcd,
      "bind-address": "127.0.0.1",
      "advertise-address": "127.0.0.1",
      "endpoint-reconciler-type": "none",
      "secure-port": port,
      "tls-cert-file": "tls.crt",
      "tls-private-key-file": "tls.key",
      "token-auth-file": "tokens.csv",
      "authorization-mode": "AlwaysAllow",
      "anonymous-auth": false,
      "service-account-issuer": this.url,
      "service-account-key-file": "tls.key",
      "service-account-signing-key-file": "tls.key",
      // Their controllers do not run.
      "disable-admission-plugins": "ServiceAccount,StorageObjectInUseProtection",
    });
    await server.prints(/Serving securely/);
    await until(
      async () => (await this.send("GET", "/readyz")).status === 200,
      () => server.lastWords,
    );
    this.run("kube-controller-manager", {
      kubeconfig: "kubeconfig",
      controllers: "statefulset",
      "leader-elect": false,
      "secure-port": 0,
    });
    const labels = { "pod-security.kubernetes.io/enforce": "restricted" };
    await this.call("POST", "/api/v1/namespaces", { metadata: { name: NAMESPACE, labels } });
  }

  /** @throws Error with the server's reason */
  async call<Answer>(method: string, path: string, body?: object): Promise<Answer> {
    const { status, answer } = await this.send(method, path, body);
    if (status >= 300) throw new Error(`${method} ${path}: ${answer}`);
    return JSON.parse(answer) as Answer;
  }

  /** Installs or upgrades the chart. @throws Error with Helm's output, also for a warning such as an unknown field */
  async install(release: string, values: object): Promise<void> {
    const path = join(this.directory, `${release}.json`);
    writeFileSync(path, JSON.stringify(values));
    await this.helm("upgrade", "--install", release, "docs/deploy/chart", "--values", path);
  }

  async helm(...args: string[]): Promise<void> {
    const environment = { HOME: this.directory, KUBECONFIG: join(this.directory, "kubeconfig") };
    const { code, stderr } = await new Program("helm", [...args, "--namespace", NAMESPACE], { environment })
      .ended;
    if (code !== 0 || stderr !== "") throw new Error(`helm ${args[0]}: ${stderr}`);
  }

  private async send(
    method: string,
    path: string,
    body?: object,
  ): Promise<{ status: number; answer: string }> {
    const type = method === "PATCH" ? "application/merge-patch+json" : "application/json";
    const headers = { authorization: `Bearer ${this.token}`, "content-type": type };
    const asked = request(this.url + path, { method, headers, ca: this.certificate });
    const [response] = (await once(asked.end(JSON.stringify(body)), "response")) as [IncomingMessage];
    return { status: response.statusCode!, answer: await text(response) };
  }

  private run(program: string, flags: Record<string, string | number | boolean>): Program {
    const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
    return new Program(program, args, { workingDirectory: this.directory });
  }

  private writeCredentials(): void {
    const { directory, token, url } = this;
    const kind = "req -x509 -newkey rsa:2048 -nodes -subj /CN=test -addext subjectAltName=IP:127.0.0.1";
    execFileSync("openssl", `${kind} -keyout tls.key -out tls.crt`.split(" "), {
      cwd: directory,
      stdio: "pipe",
    });
    this.certificate = readFileSync(join(directory, "tls.crt"), "utf8");
    this.key = readFileSync(join(directory, "tls.key"), "utf8");
    writeFileSync(join(directory, "tokens.csv"), `${token},test,test,system:masters\n`);
    const kubeconfig = {
      apiVersion: "v1",
      kind: "Config",
      clusters: [{ name: "test", cluster: { server: url, "certificate-authority": "tls.crt" } }],
      users: [{ name: "test", user: { token } }],
      contexts: [{ name: "test", context: { cluster: "test", user: "test" } }],
      "current-context": "test",
    };
    writeFileSync(join(directory, "kubeconfig"), JSON.stringify(kubeconfig), { mode: 0o600 });
  }
}
