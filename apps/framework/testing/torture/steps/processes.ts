import { Outcome } from "@lockstep/domain/contract/cluster-port";
import { pause, until } from "../../until.ts";
import type { Step } from "../scenario.ts";
import { sameNodes, type Stage, type NodeChoice } from "../stage.ts";

/** @param share of the duration of this run's trouble */
export function wait(share: number): Step {
  return { text: "wait", run: ({ seconds }) => pause(seconds * share) };
}

export function kill(who: NodeChoice): Step {
  return {
    text: `kill -9 ${who.text}`,
    run: async (stage) => stage.cluster.kill(...(await stage.choose(who))),
  };
}

/** Starts stopped nodes, and waits until they are up. */
export function start(who: NodeChoice = sameNodes): Step {
  return {
    text: `start ${who.text} again`,
    run: async (stage) => {
      const { cluster } = stage;
      const nodeIds = await who.of(stage);
      await cluster.startNodes(...nodeIds.filter((nodeId) => !cluster.runningIds.includes(nodeId)));
    },
  };
}

/** Starts the first node of the previous step. */
export const startOne: Step = {
  text: "start one of them again",
  run: ({ cluster, victims }) => cluster.startNodes(...victims.slice(0, 1)),
};

export function freeze(who: NodeChoice): Step {
  return {
    text: `pause ${who.text} (SIGSTOP)`,
    run: async (stage) => {
      for (const nodeId of await stage.choose(who)) stage.cluster.programOf(nodeId).signal("SIGSTOP");
    },
  };
}

export const thaw: Step = {
  text: "let it go on (SIGCONT)",
  run: ({ cluster, victims }) => {
    for (const nodeId of victims) cluster.programOf(nodeId).signal("SIGCONT");
    return Promise.resolve();
  },
};

export function stop(who: NodeChoice): Step {
  return {
    text: `stop ${who.text} (SIGTERM)`,
    run: async (stage) => {
      const nodeIds = await stage.choose(who);
      await Promise.all(nodeIds.map((nodeId) => stage.cluster.terminate(nodeId)));
    },
  };
}

/** Repeats steps for a share of the time; every round is completed. */
export function repeat(share: number, ...steps: readonly Step[]): Step {
  return {
    text: `again and again: ${steps.map((step) => step.text).join(", ")}`,
    run: async (stage) => {
      const endMs = performance.now() + stage.seconds * share * 1_000;
      while (performance.now() < endMs) for (const step of steps) await step.run(stage);
    },
  };
}

/** Runs steps for each member in turn. */
export function inTurn(...steps: readonly Step[]): Step {
  return {
    text: `one after the other: ${steps.map((step) => step.text).join(", ")}`,
    run: async (stage) => {
      for (const nodeId of stage.cluster.members) {
        stage.victims = [nodeId];
        for (const step of steps) await step.run(stage);
      }
    },
  };
}

const WORDS_SECONDS_MAX = 60;

/** Waits for a log line since the node's last start. */
export function says(words: RegExp): Step {
  return {
    text: `it says ${words.source}`,
    run: async ({ cluster, victims }) => {
      for (const nodeId of victims) {
        const node = cluster.programOf(nodeId);
        await until(() => words.test(node.output), `node ${nodeId} says ${words.source}`, WORDS_SECONDS_MAX);
      }
    },
  };
}

const REFUSAL_SECONDS = 4;

/** Checks that a new command is refused within its time-out, with the reason. */
export const isRefused: Step = {
  text: "a command is refused with a reason",
  run: async (stage) => {
    const { outcome, reason } = await stage.command(REFUSAL_SECONDS);
    if (outcome === Outcome.Replied) throw new Error("a command was acknowledged without a majority");
    if (reason === "") throw new Error(`a command had outcome ${outcome} without a reason`);
    stage.log(`refused: ${reason}`);
  },
};

const SERVICE_SECONDS_MAX = 30;

/** Checks that a new command is applied; the time allows for an election on a busy machine. */
export const isServed: Step = { text: "a command is done", run: serve };

async function serve(stage: Stage): Promise<void> {
  const endMs = performance.now() + SERVICE_SECONDS_MAX * 1_000;
  for (;;) {
    const { outcome, reason } = await stage.command(SERVICE_SECONDS_MAX);
    if (outcome === Outcome.Replied) return;
    if (performance.now() > endMs) {
      throw new Error(`no command was done in ${SERVICE_SECONDS_MAX} s: ${reason}`);
    }
    await pause(0.1); // Refusals are temporary.
  }
}
