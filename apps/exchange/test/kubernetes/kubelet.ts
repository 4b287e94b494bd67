import { descendantsOf } from "@lockstep/test-kit/processes/process-tree";
import type { Program } from "@lockstep/test-kit/processes/program";
import { pause, until } from "@lockstep/test-kit/until";
import { type ControlPlane, CORE, NAMESPACE } from "./control-plane.ts";
import type { Pod, ProbeName } from "./pod.ts";
import type { Sandbox, Sandboxes } from "./sandboxes.ts";

export interface RunningPod {
  readonly pod: Pod;
  /** A loopback address that no earlier pod had. */
  readonly address: string;
  readonly exec: Sandbox;
  readonly program: Program;
  readonly beganMs: number;
  isStarted: boolean;
  isReady: boolean;
  isTerminating: boolean;
}

/** Time for which a new pod's name still has the address of its predecessor, or none. */
export const DNS_CACHE_SECONDS = 2;
const SYNC_SECONDS = 0.5;

/** Stands in for the scheduler, the kubelet and DNS. Where a kubelet would restart a container, the test fails. */
export class Kubelet {
  /** Every pod that has run, oldest first. */
  readonly history: RunningPod[] = [];
  private readonly tasks: Promise<unknown>[] = [];
  private readonly errors: unknown[] = [];
  private readonly addresses = new Map<string, string>();
  private isStopped = false;

  constructor(
    private readonly plane: ControlPlane,
    private readonly sandboxes: Sandboxes,
  ) {
    this.spawn(async () => {
      for (; !this.isStopped; await pause(SYNC_SECONDS)) await this.sync();
    });
  }

  get pods(): RunningPod[] {
    return this.history.filter(({ isTerminating }) => !isTerminating);
  }

  /** Waits for a condition. @throws the first failure of a pod */
  async until(holds: () => boolean | Promise<boolean>): Promise<void> {
    await until(() => this.errors.length > 0 || holds(), holds.toString());
    if (this.errors.length > 0) throw this.errors[0];
  }

  /** Kills a pod's container and deletes the pod, as after the loss of its machine. */
  async kill(running: RunningPod): Promise<void> {
    await this.terminate(running, "SIGKILL");
  }

  async stop(): Promise<void> {
    this.isStopped = true;
    await Promise.all(this.tasks);
  }

  private spawn(task: () => Promise<void>): void {
    this.tasks.push(task().catch((error: unknown) => this.errors.push(error)));
  }

  private async sync(): Promise<void> {
    for (const pod of (await this.plane.call<{ items: Pod[] }>("GET", `${CORE}/pods`)).items) {
      const running = this.history.find((each) => each.pod.metadata.uid === pod.metadata.uid);
      if (running === undefined) await this.start(pod);
      else if (running.isTerminating) continue;
      else if (pod.metadata.deletionTimestamp === undefined) running.program.checkRunning();
      else this.spawn(() => this.terminate(running, "SIGTERM"));
    }
  }

  private async start(pod: Pod): Promise<void> {
    const { name } = pod.metadata;
    // Only a scheduled pod is deleted gracefully.
    await this.plane.call("POST", `${CORE}/pods/${name}/binding`, {
      metadata: { name },
      target: { name: "machine" },
    });
    const address = `127.77.${process.pid % 256}.${this.history.length + 1}`;
    const exec = await this.sandboxes.create(pod, address);
    const running = {
      pod,
      address,
      exec,
      program: exec(),
      beganMs: performance.now(),
      isStarted: false,
      isReady: false,
      isTerminating: false,
    };
    this.history.push(running);
    this.spawn(() => this.publishName(running));
    this.spawn(() => this.watch(running));
  }

  private async terminate(running: RunningPod, signal: NodeJS.Signals): Promise<void> {
    const { program, pod } = running;
    running.isTerminating = true;
    process.kill(descendantsOf(program.pid)[0], signal);
    await until(
      () => program.ending !== undefined,
      `${pod.metadata.name} exits`,
      pod.spec.terminationGracePeriodSeconds,
    );
    await this.plane.call("DELETE", `${CORE}/pods/${pod.metadata.name}?gracePeriodSeconds=0`);
  }

  private async publishName({ pod: { spec }, address }: RunningPod): Promise<void> {
    await pause(DNS_CACHE_SECONDS);
    this.addresses.set(`${spec.hostname}.${spec.subdomain}.${NAMESPACE}.svc`, address);
    this.sandboxes.setHosts([...this.addresses].map((entry) => entry.toReversed().join(" ")));
  }

  private async watch(running: RunningPod): Promise<void> {
    const { name } = running.pod.metadata;
    for await (const failure of this.probe(running, "startupProbe")) {
      if (failure !== undefined) throw new Error(`${name} has not started: ${failure}`);
      running.isStarted = true;
      break;
    }
    this.spawn(async () => {
      for await (const failure of this.probe(running, "livenessProbe")) {
        if (failure !== undefined) throw new Error(`${name} is not alive: ${failure}`);
      }
    });
    for await (const failure of this.probe(running, "readinessProbe")) {
      const isReady = failure === undefined;
      if (isReady === running.isReady) continue;
      const conditions = [
        { type: "Ready", status: isReady ? "True" : "False", lastTransitionTime: new Date() },
      ];
      await this.plane.call("PATCH", `${CORE}/pods/${name}/status`, {
        status: { phase: "Running", conditions },
      });
      running.isReady = isReady;
    }
  }

  /** Yields undefined for each success, and the reason for each failure from the probe's threshold on. */
  private async *probe(running: RunningPod, kind: ProbeName): AsyncGenerator<string | undefined> {
    const [container] = running.pod.spec.containers;
    const {
      httpGet,
      initialDelaySeconds = 0,
      periodSeconds,
      timeoutSeconds,
      failureThreshold,
    } = container[kind];
    const { containerPort } = container.ports.find(({ name }) => name === httpGet.port)!;
    const isOver = (): boolean => this.isStopped || running.isTerminating;
    let dueMs = running.beganMs + initialDelaySeconds * 1_000;
    for (let failures = 0; !isOver(); await pause(SYNC_SECONDS)) {
      if (performance.now() < dueMs) continue;
      dueMs = performance.now() + periodSeconds * 1_000;
      const failure = await fetch(`http://${running.address}:${containerPort}${httpGet.path}`, {
        signal: AbortSignal.timeout(timeoutSeconds * 1_000),
      })
        .then((response) => response.text().then((body) => (response.ok ? undefined : body)))
        .catch(String);
      failures = failure === undefined ? 0 : failures + 1;
      if (!isOver() && (failures === 0 || failures >= failureThreshold)) yield failure;
    }
  }
}
