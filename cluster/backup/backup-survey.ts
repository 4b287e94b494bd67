import { getIntact, unlessDamage } from "./backup-records.ts";
import { type Base, type KnownBase, listBases, partNames, partsFolder, readManifest } from "./bases.ts";
import { type ChunkEnd, firstIndexOf, LOG_FOLDER, PAGE_NAMES, readChunk, withName } from "./log-chunks.ts";
import type { ObjectStore } from "./object-store.ts";

/** Requests in flight during a search for gaps. */
const READS_MAX = 16;

/** Batches that the backup lacks. */
export interface Gap {
  readonly firstIndex: number;
  readonly lastIndex: number;
  /** The last position before it; 0 if that is unknown. */
  readonly afterPosition: number;
}

export interface SurveyedBases {
  /** Those without known damage, newest first. */
  readonly listed: readonly Base[];
  readonly broken: readonly Base[];
  /** Index after which the backup promises every batch. */
  readonly chainStart: number;
  readonly newest: KnownBase | undefined;
  /** The newest from which everything comes back: it has the history too, or the log rebuilds that. */
  readonly sufficient: KnownBase | undefined;
}

type End = Pick<ChunkEnd, "index" | "position" | "namesChecksum">;

/** Finds out what a backup lacks. It reads names rather than contents, so that it can run every minute, and writes nothing. */
export class BackupSurvey {
  /** Objects whose contents are read too, because a verification has named them. */
  suspects: ReadonlySet<string> = new Set();
  /** Chunks of builds before 0.6.0 have no checksum of names, so each must be read, but only once. */
  private readonly uncheckedEnds = new Map<string, End>();

  constructor(private readonly store: ObjectStore) {}

  async bases(needsHistory: boolean): Promise<SurveyedBases> {
    const all = await listBases(this.store);
    const chainStart = all.reduce((highest, base) => Math.max(highest, base.chainStart), 0);
    const broken: Base[] = [];
    let newest: KnownBase | undefined;
    let sufficient: KnownBase | undefined;
    for (const base of all) {
      const isInChain = base.index >= chainStart;
      const isSufficient = !needsHistory || base.hasHistory || base.index === 0;
      const isWanted = isInChain && (newest === undefined || (sufficient === undefined && isSufficient));
      if (!isWanted && ![...this.suspects].some((name) => name.includes(base.id))) continue;
      const known = await this.complete(base);
      if (known === undefined) broken.push(base);
      if (isInChain) newest ??= known;
      if (isInChain && isSufficient) sufficient ??= known;
    }
    return { listed: all.filter((base) => !broken.includes(base)), broken, chainStart, newest, sufficient };
  }

  /**
   * Lists the gaps in the log after `floor`, oldest first.
   *
   * @param enough the search goes back at least to this index, and to each suspect
   */
  async gaps(floor: number, enough: number, lastIndex: number): Promise<Gap[]> {
    const suspected = [...this.suspects].filter((name) => name.startsWith(LOG_FOLDER)).map(firstIndexOf);
    const oldest = Math.max(floor, Math.min(enough, ...suspected.map((index) => index - 2)));
    const gaps: Gap[] = [];
    for (let after: string | undefined, upTo = lastIndex; upTo > floor;) {
      const page = await this.store.list(LOG_FOLDER, { after, limit: PAGE_NAMES });
      const sent = page.filter((name) => firstIndexOf(name) <= upTo).toReversed();
      const atFloor = sent.findLastIndex((name) => firstIndexOf(name) <= floor + 1);
      const names = sent.slice(Math.max(0, atFloor));
      if (names.length > 0) {
        gaps.unshift(...(await this.gapsAmong(names, upTo)));
        upTo = firstIndexOf(names[0]) - 1;
      }
      const isLast = page.length < PAGE_NAMES;
      if (isLast && upTo > floor) gaps.unshift({ firstIndex: floor + 1, lastIndex: upTo, afterPosition: 0 });
      if (isLast || upTo <= oldest) break;
      after = page.at(-1);
    }
    if (gaps.length > 0) this.uncheckedEnds.clear(); // A repair may give a name to another chunk.
    return gaps;
  }

  private async complete(base: Base): Promise<KnownBase | undefined> {
    const { store, suspects } = this;
    const manifest = await readManifest(store, base).catch(unlessDamage);
    if (manifest === undefined) return undefined;
    const stored = new Set(manifest.files.length === 0 ? [] : await store.list(partsFolder(base.id)));
    for (const { name } of partNames(base, manifest)) {
      const isLost = suspects.has(name) ? (await getIntact(store, name)) === undefined : !stored.has(name);
      if (isLost) return undefined;
    }
    return { ...base, manifest };
  }

  /** Bisects: no chunk is missing between two whose checksums differ by that of the names between them. */
  private async gapsAmong(names: readonly string[], lastIndex: number): Promise<Gap[]> {
    const ends: Promise<End | undefined>[] = [];
    const endAt = (at: number): Promise<End | undefined> => (ends[at] ??= this.endOf(names[at]));
    const gapAfter = async (at: number): Promise<Gap[]> => {
      const { index = firstIndexOf(names[at]) - 1, position = 0 } = (await endAt(at)) ?? {};
      const needed = at + 1 < names.length ? firstIndexOf(names[at + 1]) - 1 : lastIndex;
      return index < needed ? [{ firstIndex: index + 1, lastIndex: needed, afterPosition: position }] : [];
    };
    const between = async (low: number, high: number, reads: number): Promise<Gap[]> => {
      if (high - low <= 1) return high === low ? [] : gapAfter(low);
      const [from, to] = [(await endAt(low))?.namesChecksum, (await endAt(high))?.namesChecksum];
      const later = names.slice(low + 1, high + 1);
      const isWhole = from !== undefined && later.reduce(withName, from) === to;
      if (isWhole && !later.some((name) => this.suspects.has(name))) return [];
      const middle = (low + high) >>> 1;
      if (reads === 1) return [...(await between(low, middle, 1)), ...(await between(middle, high, 1))];
      return (await Promise.all([between(low, middle, reads / 2), between(middle, high, reads / 2)])).flat();
    };
    return [...(await between(0, names.length - 1, READS_MAX)), ...(await gapAfter(names.length - 1))];
  }

  private async endOf(name: string): Promise<End | undefined> {
    const known = this.suspects.has(name) ? undefined : this.uncheckedEnds.get(name);
    const end = known ?? (await readChunk(this.store, name).catch(unlessDamage))?.end;
    if (end !== undefined && end.namesChecksum === undefined) this.uncheckedEnds.set(name, end);
    return end;
  }
}
