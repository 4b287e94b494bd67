import { type ChildProcess, spawn } from "node:child_process";
import { randomInt } from "node:crypto";
import { closeSync, mkdirSync, openSync } from "node:fs";
import { join } from "node:path";
import { clientSecretPath, openClientSecret } from "@lockstep/cluster/client-protocol/client-secret";
import { commitOfBuild } from "../build.ts";
import { claimDirectory } from "../files/data-owner.ts";
import { checkKeyFile } from "../files/key-file-check.ts";
import { openSecretBox } from "../files/key-file.ts";
import { hasNodeData } from "../files/key-fingerprint.ts";
import { undoOfNewSecrets } from "../files/secret-files.ts";
import { type Application, hasKeys } from "../../application.ts";
import { printWaits } from "./start-waits.ts";
import { givenWithout, startCommandOf } from "../options/command-lines.ts";
import { checkFounders } from "../options/founders.ts";
import { checkPorts } from "./local-ports.ts";
import { membersText } from "../options/members.ts";
import type { NetworkCommand, NodeAction, NodeCommand } from "./node-control.ts";
import type { LocalClusterOptions } from "../options/options.ts";
import { titleOf } from "../brand.ts";
import { type Ready, readyText } from "./ready.ts";
import type { Running } from "./signals.ts";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";

/** Message from a node to the process that started it. */
type Word = { readonly ready: Ready } | { readonly failed: string } | NodeCommand;

interface NodeProcess {
  readonly nodeId: number;
  readonly child: ChildProcess;
  readonly ready: Promise<Ready>;
  readonly ended: Promise<string>;
}

const SIGNALS: Readonly<Partial<Record<NodeAction, NodeJS.Signals>>> = {
  kill: "SIGKILL",
  pause: "SIGSTOP",
  resume: "SIGCONT",
};

/**
 * Starts a process for each node on this machine. Each writes its log lines into its own directory. A node that ends is
 * restarted only by its user, in the terminal or on the page.
 *
 * @throws AlreadyRunningError and PortTakenError before any node is started; Error with a node's message when that node
 * does
 *   not get ready: the others are stopped
 */
export async function startLocalCluster(
  application: Application,
  options: LocalClusterOptions,
): Promise<Running> {
  const { data, members } = options;
  await checkPorts(application, options);
  await claimDirectory(data, application); // Claimed once, before several nodes try to.
  checkFounders(
    data,
    members.map(({ nodeId }) => nodeId),
  );
  const removeNewSecrets = undoOfNewSecrets(data);
  openClientSecret(data); // One secret for all nodes; the same holds for SecretBox's file.
  if (hasKeys(application)) checkKeyFile(data);
  else openSecretBox(data);
  const state = { isStopping: false };
  // The token founds a cluster only if all directories are empty; a node that lost its directory joins the others.
  const initToken = randomInt(1, 2 ** 48 - 1);
  let running = 0;
  const restarting = new Set<number>();
  const watch = ({ nodeId, ended }: NodeProcess): void => {
    running++;
    void ended.then((how) => {
      running--;
      if (state.isStopping) return;
      if (restarting.delete(nodeId)) return begin(nodeId);
      console.log(
        running === 0
          ? `Node ${nodeId} ended (${how}); no node is left.`
          : `Node ${nodeId} ended (${how}). To restart it: ${startCommandOf(application, againArguments(nodeId, members.length))}`,
      );
      if (running === 0) process.exit(1);
    });
  };
  /** Starts a node that has ended. */
  const begin = (nodeId: number): void => {
    const node = start(nodeId);
    nodes[nodes.findIndex((one) => one.nodeId === nodeId)] = node;
    watch(node);
    node.ready.catch(({ message }: Error) => console.log(message));
  };
  const obey = ({ nodeId, action }: NodeCommand["control"]): void => {
    const child = nodes.find((node) => node.nodeId === nodeId)?.child;
    if (child === undefined || state.isStopping) return;
    const hasEnded = child.exitCode !== null || child.signalCode !== null;
    const signal = SIGNALS[action];
    if (signal !== undefined) child.kill(signal);
    else if (action === "start" || action === "restart") {
      if (hasEnded) return begin(nodeId);
      if (action === "start") return;
      restarting.add(nodeId);
      child.kill("SIGTERM");
    } else cutOff(child, action === "cut-off");
  };
  const start = (nodeId: number, commit = commitOfBuild()): NodeProcess =>
    startProcess(nodeId, commit, initToken, options, obey);
  const commit = commitOfBuild(); // Read once for all nodes.
  const stopPrinting = printWaits(join(data, `node-${members[0]!.nodeId}`, "node.log"));
  const nodes = members.map(({ nodeId }) => start(nodeId, commit));
  const signal = (name: NodeJS.Signals): void => nodes.forEach(({ child }) => child.kill(name));
  const stop = async (): Promise<void> => {
    state.isStopping = true;
    signal("SIGTERM");
    signal("SIGCONT"); // A paused process handles the signal only after this.
    await Promise.all(nodes.map(({ ended }) => ended));
  };
  process.once("exit", () => signal("SIGTERM"));
  console.log(`${titleOf(application)} is starting; in a few seconds it is at ${members[0]!.gatewayUrl}/`);
  try {
    const all = await Promise.all(nodes.map(({ ready }) => ready)).finally(stopPrinting);
    console.log(readyText(application, all, options));
    console.log(
      `Log lines are in ${join(data, "node-N", "node.log")}, the clients' secret in ${clientSecretPath(data)}.\n`,
    );
  } catch (error) {
    await stop();
    if (!hasNodeData(data)) removeNewSecrets();
    throw error;
  }
  nodes.forEach(watch);
  return { stop, kill: () => signal("SIGKILL"), reopenLog: () => signal("SIGUSR1") };
}

/** Sends the command and ignores errors: the node may end meanwhile. */
function cutOff(child: ChildProcess, isCutOff: boolean): void {
  child.send({ isCutOff } satisfies NetworkCommand, () => {});
}

/** Arguments that restart one of this cluster's nodes. */
function againArguments(nodeId: number, nodes: number): string {
  return ["--node", `${nodeId}`, "--nodes", `${nodes}`, ...givenWithout(["--nodes"])].join(" ");
}

function startProcess(
  nodeId: number,
  commit: string,
  initToken: number,
  { data, members, nodeArguments }: LocalClusterOptions,
  obey: (command: NodeCommand["control"]) => void,
): NodeProcess {
  const directory = join(data, `node-${nodeId}`);
  mkdirSync(directory, { recursive: true });
  const logPath = join(directory, "node.log");
  const logFile = openSync(logPath, "a"); // Receives errors that the process prints when it fails.
  const child = spawn(
    process.execPath,
    [
      ...process.execArgv,
      process.argv[1]!,
      "--node",
      `${nodeId}`,
      "--members",
      membersText(members),
      "--init",
      `${initToken}`,
      "--log-file",
      logPath,
      ...nodeArguments,
    ],
    {
      stdio: ["ignore", logFile, logFile, "ipc"],
      env: { ...process.env, LOCKSTEP_BUILD: commit },
    },
  );
  closeSync(logFile);
  const ended = new Promise<string>((resolve) => {
    child.once("exit", (code, signal) => resolve(signal ?? `code ${code}`));
  });
  const ready = new Promise<Ready>((resolve, reject) => {
    child.on("message", (word: Word) => {
      if ("control" in word) obey(word.control);
      else if ("ready" in word) resolve(word.ready);
      else reject(new CodedError("START_FAILED", `node ${nodeId}: ${word.failed}`));
    });
    void ended.then((how) =>
      reject(new CodedError("START_FAILED", `node ${nodeId} ended (${how}) before it was ready`)),
    );
  });
  ready.catch(() => {}); // The first failure is reported.
  return { nodeId, child, ready, ended };
}
