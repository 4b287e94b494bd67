import { execFileSync } from "node:child_process";
import { chmodSync, chownSync, existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { makeDirectory, Program } from "@lockstep/test-kit/processes/program";
import { type ControlPlane, CORE } from "./control-plane.ts";
import type { Pod, Volume } from "./pod.ts";

/** Runs a command with a container's user, variables and mounts; by default the container's own. */
export type Sandbox = (command?: readonly string[]) => Program;

const DOCKERFILE = readFileSync("docs/deploy/Dockerfile", "utf8");
const instruction = (name: string): string =>
  [...DOCKERFILE.matchAll(new RegExp(`^${name} (.+)$`, "gm"))].at(-1)![1];

/**
 * Stands in for a container runtime, with bubblewrap. A process is PID 1 on a read-only root, and sees the image's files,
 * its volumes, and this machine's system folders in place of the base image. It shares this machine's network.
 */
export class Sandboxes {
  private readonly directory = makeDirectory();
  private readonly etc = join(this.directory, "etc");

  /** @param image folder for the image's files, from which programs may run */
  constructor(
    private readonly plane: ControlPlane,
    private readonly image: string,
  ) {
    execFileSync(process.execPath, [/^RUN node (\S+) \/image$/m.exec(DOCKERFILE)![1], image]);
    mkdirSync(this.etc);
    writeFileSync(join(this.etc, "nsswitch.conf"), "hosts: files\n");
    this.setHosts([]);
    // Another test in this process may have narrowed the umask.
    execFileSync("chmod", ["-R", "a+rX", this.etc, image]);
  }

  /** Replaces the names that all sandboxes resolve. */
  setHosts(lines: readonly string[]): void {
    writeFileSync(join(this.etc, "hosts"), ["127.0.0.1 localhost", ...lines, ""].join("\n"));
  }

  async create(pod: Pod, address: string): Promise<Sandbox> {
    const { securityContext, containers, volumes } = pod.spec;
    const [{ volumeMounts, args, command = JSON.parse(instruction("ENTRYPOINT")) as string[] }] = containers;
    const variables = await this.variablesOf(pod, address);
    const options = [
      ["--unshare-pid", "--as-pid-1", "--die-with-parent", "--proc", "/proc", "--dev", "/dev", "--clearenv"],
      ...["/usr", "/bin", "/lib", "/lib64"].map((path) => ["--ro-bind-try", path, path]),
      ["--dir", "/runtime", "--dir", "/runtime/bin", "--ro-bind", process.execPath, "/runtime/bin/node"],
      // Some builds of Node have their libraries beside them.
      ["--ro-bind-try", join(process.execPath, "../../lib"), "/runtime/lib"],
      ["--ro-bind", this.etc, "/etc"],
      ["--ro-bind", this.image, instruction("WORKDIR"), "--chdir", instruction("WORKDIR")],
      ...Object.entries(variables).map((variable) => ["--setenv", ...variable]),
    ].flat();
    for (const { name, mountPath, readOnly = false } of volumeMounts) {
      const source = await this.prepare(
        pod,
        volumes.find((volume) => volume.name === name)!,
      );
      options.push(readOnly ? "--ro-bind" : "--bind", source, mountPath);
    }
    const { runAsUser, runAsGroup, fsGroup } = securityContext;
    const user = [
      "setpriv",
      `--reuid=${runAsUser}`,
      `--regid=${runAsGroup}`,
      `--groups=${fsGroup}`,
      "--pdeathsig=keep",
    ];
    const own = [...command, ...args].map((word) =>
      word.replaceAll(/\$\((\w+)\)/g, (_, name: string) => variables[name]),
    );
    return (line = own) => new Program("bwrap", [...options, "--remount-ro", "/", ...user, ...line]);
  }

  private async variablesOf({ metadata, spec }: Pod, address: string): Promise<Record<string, string>> {
    const [{ image, env = [], envFrom = [] }] = spec.containers;
    const ofImage = instruction("ENV")
      .replace("$BUILD", image.split(":")[1])
      .replace("$PATH", "/runtime/bin:/usr/bin:/bin");
    const variables = Object.fromEntries(
      ofImage.split(" ").map((pair) => pair.split("=") as [string, string]),
    );
    for (const { secretRef } of envFrom) Object.assign(variables, await this.secret(secretRef.name));
    const field = (path: string): string =>
      path === "status.podIP" ? address : metadata.labels![path.split("'")[1]];
    for (const { name, value, valueFrom } of env) {
      variables[name] = value ?? field(valueFrom!.fieldRef.fieldPath);
    }
    return variables;
  }

  /** Makes a volume with the kubelet's ownership: root's, and open to the pod's group. @returns its folder */
  private async prepare(pod: Pod, { name, secret, persistentVolumeClaim: claim }: Volume): Promise<string> {
    const owner = claim
      ? await this.plane.call<Pick<Pod, "metadata">>(
          "GET",
          `${CORE}/persistentvolumeclaims/${claim.claimName}`,
        )
      : pod;
    const folder = join(this.directory, `${owner.metadata.uid}-${name}`);
    if (existsSync(folder)) return folder;
    const share = (path: string, mode: number): void => {
      chownSync(path, 0, pod.spec.securityContext.fsGroup);
      chmodSync(path, mode);
    };
    mkdirSync(folder);
    share(folder, 0o2775);
    if (claim !== undefined) mkdirSync(join(folder, "lost+found"), { mode: 0o700 });
    if (secret === undefined) return folder;
    const data = await this.secret(secret.secretName);
    for (const { key, path } of secret.items ??
      Object.keys(data).map((each) => ({ key: each, path: each }))) {
      writeFileSync(join(folder, path), data[key]);
      share(join(folder, path), secret.defaultMode);
    }
    return folder;
  }

  private async secret(name: string): Promise<Record<string, string>> {
    const { data } = await this.plane.call<{ data: Record<string, string> }>(
      "GET",
      `${CORE}/secrets/${name}`,
    );
    return Object.fromEntries(Object.entries(data).map(([key, value]) => [key, atob(value)]));
  }
}
