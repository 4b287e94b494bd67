import { createRequire } from "node:module";
import type momentTimezone from "moment-timezone";
import { nearestNames } from "./nearest-names.ts";

/**
 * A zone of the IANA data base. Its rules come with a package, because governments change them every year and Node.js
 * has only those of its own build date. They are the only rules on a server: give `Intl` the `wallMs` and the zone UTC.
 */
export class TimeZone {
  readonly name: string;

  private constructor(private readonly zone: momentTimezone.MomentZone) {
    this.name = zone.name;
  }

  /** @returns undefined if no zone has the name; BST and IST have none, since several countries use them */
  static named(name: string): TimeZone | undefined {
    const zone = rules().zone(name);
    return zone === null ? undefined : new TimeZone(zone);
  }

  /** Returns the zone with that name, or this machine's if no name is given; UTC if the rules lack it. */
  static namedOrLocal(name?: string): TimeZone {
    return TimeZone.named(name || Intl.DateTimeFormat().resolvedOptions().timeZone) ?? TimeZone.named("UTC")!;
  }

  /** Lists the names of zones that a misspelt one may stand for, nearest first. */
  static near(name: string): readonly string[] {
    return nearestNames(name, rules().names());
  }

  /** Version of the rules, such as "2026a". */
  static get dataVersion(): string {
    return rules().dataVersion;
  }

  /** Minutes east of Greenwich. */
  offsetAt(epochMs: number): number {
    return -Math.round(this.zone.utcOffset(epochMs));
  }

  /** Returns the instant at which a clock in UTC shows what the zone's clocks show at `epochMs`. */
  wallMs(epochMs: number): number {
    return epochMs + this.offsetAt(epochMs) * 60_000;
  }

  /** Formats day and time for tables: `2027-03-02 19:30`. */
  textAt(epochMs: number): string {
    return new Date(this.wallMs(epochMs)).toISOString().slice(0, 16).replace("T", " ");
  }

  /** Formats the offset: `-05:00`. */
  offsetTextAt(epochMs: number): string {
    const offset = this.offsetAt(epochMs);
    const digits = [Math.floor(Math.abs(offset) / 60), Math.abs(offset) % 60];
    return (offset < 0 ? "-" : "+") + digits.map((each) => String(each).padStart(2, "0")).join(":");
  }

  /**
   * True for a fixed offset with a name, such as EST or Etc/GMT+5, that holds all year: its user may mean the time
   * of a place where clocks change.
   */
  isBareOffsetAt(epochMs: number): boolean {
    const isPlace = !/^([A-Z]{3}|Etc\/.*)$/.test(this.name) || /UTC|UCT/.test(this.name);
    return !isPlace && this.offsetAt(epochMs) === this.offsetAt(epochMs + HALF_YEAR_MS);
  }
}

const HALF_YEAR_MS = 182 * 86_400_000;

/** Loads the rules at the first use: most commands do without this megabyte. */
function rules(): momentTimezone.MomentTimezone {
  loaded ??= (createRequire(import.meta.url)("moment-timezone") as typeof momentTimezone).tz;
  return loaded;
}

let loaded: momentTimezone.MomentTimezone | undefined;
