import { apart, from, type FaultyLink, type LinkFault, type Place } from "../network/network.ts";
import { pause } from "../../until.ts";
import type { Step } from "../scenario.ts";
import { follower, leader, type Stage, type NodeChoice } from "../stage.ts";

const CUT: LinkFault = { isCut: true };
const FLAP_SECONDS = 0.3;
const ROTATION_SECONDS = 2;
const RESET_EVERY_SECONDS = 0.5;

function linkStep(text: string, links: (stage: Stage) => Promise<FaultyLink[]> | FaultyLink[]): Step {
  return { text, run: async (stage) => stage.network.setFaults(await links(stage)) };
}

export const mend: Step = linkStep("all links are well again", () => []);

/** Cuts nodes off from the others in both directions; clients still reach them. */
export function isolate(who: NodeChoice): Step {
  return linkStep(`cut ${who.text} off from the other nodes`, async (stage) => {
    const victims = await stage.choose(who);
    return apart([victims, stage.others], CUT);
  });
}

/** Cuts nodes off from the other nodes and from the clients. */
export function isolateWholly(who: NodeChoice): Step {
  return linkStep(`cut ${who.text} off from all others`, async (stage) => {
    const victims = await stage.choose(who);
    return apart([victims, [...stage.others, "clients"]], CUT);
  });
}

/** Cuts the links to a node: the others receive its messages, but it receives none. */
export function deafen(who: NodeChoice): Step {
  return linkStep(`let ${who.text} receive nothing from the other nodes`, async (stage) => {
    const victims = await stage.choose(who);
    return from(stage.others, victims, CUT);
  });
}

/** Cuts the links from a node: it receives all messages, but the others receive none of its own. */
export function mute(who: NodeChoice): Step {
  return linkStep(`let nothing from ${who.text} arrive at the other nodes`, async (stage) => {
    const victims = await stage.choose(who);
    return from(victims, stage.others, CUT);
  });
}

export const cutClientsFromLeader: Step = linkStep("cut the clients off from the leader", async (stage) => {
  return apart([await stage.choose(leader), ["clients"]], CUT);
});

/** Separates two pairs, with a follower that stays connected to both. */
export const bridge: Step = linkStep(
  "separate two pairs; a follower stays connected to both",
  async (stage) => {
    const [between] = await stage.choose(follower);
    const [a, b, c, d] = stage.cluster.members.filter((nodeId) => nodeId !== between) as [
      number,
      number,
      number,
      number,
    ];
    return apart(
      [
        [a, b],
        [c, d],
      ],
      CUT,
    );
  },
);

/** Isolates the leader in a minority. */
export const halve: Step = linkStep("cut the leader and one more off from the rest", async (stage) => {
  const [leaderId] = await stage.choose(leader);
  const [other] = stage.others;
  stage.victims = [leaderId!, other!];
  return apart([stage.victims, stage.others], CUT);
});

/** Changes the majority every two seconds, so that no leader keeps one for long. */
export function rotateMajorities(share: number): Step {
  return {
    text: "every two seconds, connect another majority and isolate the rest",
    run: async (stage) => {
      const { cluster, network, random } = stage;
      const { members } = cluster;
      const endMs = performance.now() + stage.seconds * share * 1_000;
      while (performance.now() < endMs) {
        const first = random.below(members.length);
        const turned = [...members.slice(first), ...members.slice(0, first)];
        const size = Math.floor(members.length / 2) + 1;
        const alone = turned.slice(size).map((nodeId): readonly Place[] => [nodeId]);
        await network.setFaults(apart([turned.slice(0, size), ...alone], CUT));
        await pause(ROTATION_SECONDS);
      }
    },
  };
}

export function flap(share: number): Step {
  return {
    text: "the link between the leader and a follower goes and comes",
    run: async (stage) => {
      const [leaderId] = await stage.choose(leader);
      const [other] = stage.others;
      const endMs = performance.now() + stage.seconds * share * 1_000;
      while (performance.now() < endMs) {
        await stage.network.setFaults(apart([[leaderId!], [other!]], CUT));
        await pause(FLAP_SECONDS);
        await stage.network.setFaults([]);
        await pause(FLAP_SECONDS);
      }
    },
  };
}

/** Applies a fault to all links, including those of the clients. */
export function worsen(text: string, fault: LinkFault): Step {
  return linkStep(text, ({ cluster }) => {
    const places: readonly Place[] = [...cluster.members, "clients"];
    return apart(
      places.map((place) => [place]),
      fault,
    );
  });
}

/** Applies a fault to links between nodes only: clients' frames have no checksum except that of TCP or TLS. */
export function worsenBetweenNodes(text: string, fault: LinkFault): Step {
  return linkStep(text, ({ cluster }) =>
    apart(
      cluster.members.map((nodeId) => [nodeId]),
      fault,
    ),
  );
}

export function resetOften(share: number): Step {
  return {
    text: "reset all connections, again and again",
    run: async (stage) => {
      const endMs = performance.now() + stage.seconds * share * 1_000;
      while (performance.now() < endMs) {
        await stage.network.resetAll();
        await pause(RESET_EVERY_SECONDS);
      }
    },
  };
}
