/** Costs of a command in one round. */
export interface Round {
  readonly thisNs: number;
  readonly releasedNs: number;
}

/** Directories of the two builds. */
export interface Builds {
  readonly own: string;
  readonly released: string;
}

/** Work of one turn. */
export interface Turn {
  readonly commands: number;
  readonly costNs: number;
}

/** Build that is ready to take turns at a load. */
export interface Contestant {
  takeTurn(): Turn | Promise<Turn>;
}

/**
 * Lets two builds take short turns. The speed of a shared machine changes by a third within seconds, so two runs one after
 * the other cannot show a difference of a few per cent.
 *
 * @param warmupTurns turns of each build before those that count
 */
export async function byTurns(
  own: Contestant,
  released: Contestant,
  turns: number,
  warmupTurns: number,
): Promise<Round> {
  const sides = [own, released].map((contestant) => ({ contestant, commands: 0, costNs: 0 }));
  for (let nth = -warmupTurns; nth < turns; nth++) {
    // The second build finds less in the cache, so each is the second by turns.
    for (const side of nth % 2 === 0 ? sides : sides.toReversed()) {
      const { commands, costNs } = await side.contestant.takeTurn();
      if (nth < 0) continue;
      side.commands += commands;
      side.costNs += costNs;
    }
  }
  const [thisNs, releasedNs] = sides.map(({ commands, costNs }) => costNs / commands);
  return { thisNs, releasedNs };
}

/** Measures twice, so that each build starts first once: of two equal nodes, the one that started first was a tenth slower. */
export async function inBothOrders(
  builds: Builds,
  measure: (builds: Builds) => Promise<Round>,
): Promise<Round> {
  const first = await measure(builds);
  const swapped = await measure({ own: builds.released, released: builds.own });
  return {
    thisNs: Math.sqrt(first.thisNs * swapped.releasedNs),
    releasedNs: Math.sqrt(first.releasedNs * swapped.thisNs),
  };
}
