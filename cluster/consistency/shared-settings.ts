/*
 * A node whose disk was replaced once made a secret of its own, reported good health, and signed tickets that every other
 * node refused. The log cannot notice that: it has no secrets. So members announce fingerprints when they greet.
 */

/** Setting that all members should have alike. */
export interface SharedSetting {
  /** File or option, for operators: `api-keys.secret`. */
  readonly name: string;
  /** 16 hex digits from which the value cannot be found. */
  readonly fingerprint: string;
  /** A node with another value serves no client. Without this flag, `status` only warns. */
  readonly isRequired: boolean;
  /** True for a required setting on which the log's content depends, so that it cannot be rotated. */
  readonly isPermanent?: boolean;
}

/** Required setting, as a member announces it. */
export interface AnnouncedSetting extends Pick<SharedSetting, "name" | "fingerprint"> {
  /** True if a majority of the voters once had this value together with the member. */
  readonly isConfirmed: boolean;
}

/** Storage of the confirmed fingerprints, by name: a port. */
export interface ConfirmedSettings {
  readonly stored: Readonly<Record<string, string>>;
  save(name: string, fingerprint: string): void;
}

interface SettingsCheckParts {
  readonly nodeId: number;
  readonly own: readonly SharedSetting[];
  readonly confirmed: ConfirmedSettings;
  /** Returns the member numbers of the voters. */
  readonly voters: () => readonly number[];
}

/** Setting in which this node is wrong, and the members that differ from it; none if only its log does. */
export interface SettingDifference {
  readonly name: string;
  readonly nodeIds: readonly number[];
}

/**
 * Compares the required settings with those of the connected members. Where they differ, a confirmed value wins, even
 * against two new disks; then the value of more members. Without a winner, none of them serves. Members of earlier
 * builds announce nothing, and do not count.
 *
 * A node that gets the log also gets the confirmed value of each permanent setting, and accepts no other from then on.
 * Otherwise it would confirm its own, once the members that know better are gone or a recovery has made it the only one.
 */
export class SettingsCheck {
  private readonly others = new Map<number, readonly AnnouncedSetting[]>();
  /** True if all settings were confirmed and without a rival, and no member has come or gone since. */
  private isSettled = false;

  constructor(private readonly parts: SettingsCheckParts) {}

  get announced(): readonly AnnouncedSetting[] {
    const { own, confirmed } = this.parts;
    return own
      .filter(({ isRequired }) => isRequired)
      .map(({ name, fingerprint }) => ({
        name,
        fingerprint,
        isConfirmed: confirmed.stored[name] === fingerprint,
      }));
  }

  onAnnounced(nodeId: number, settings: readonly AnnouncedSetting[]): void {
    this.others.set(nodeId, settings);
    this.isSettled = false;
  }

  forget(nodeId: number): void {
    this.others.delete(nodeId);
    this.isSettled = false;
  }

  /** Confirms the settings that a majority shares. @returns the first one in which this node is wrong */
  compare(): SettingDifference | undefined {
    if (this.isSettled) return undefined;
    const { nodeId, confirmed, voters } = this.parts;
    this.notePermanent();
    for (const own of this.announced) {
      const claims = [...this.others, [nodeId, [own]] as const].flatMap(([id, settings]) =>
        settings.filter(({ name }) => name === own.name).map((setting) => ({ ...setting, nodeId: id })),
      );
      const sideOf = ({ fingerprint }: AnnouncedSetting): typeof claims =>
        claims.filter((claim) => claim.fingerprint === fingerprint);
      const weightOf = (claim: AnnouncedSetting): number =>
        sideOf(claim).length + (sideOf(claim).some(({ isConfirmed }) => isConfirmed) ? claims.length : 0);
      const rivals = claims.filter(
        (claim) => claim.fingerprint !== own.fingerprint && weightOf(claim) >= weightOf(own),
      );
      if (rivals.length > 0) {
        return { name: own.name, nodeIds: rivals.map((rival) => rival.nodeId).sort((a, b) => a - b) };
      }
      if (own.isConfirmed) continue;
      if (this.isPermanent(own.name) && own.name in confirmed.stored) return { name: own.name, nodeIds: [] };
      const all = voters();
      const agreeing = sideOf(own).filter((claim) => all.includes(claim.nodeId));
      if (2 * agreeing.length > all.length) confirmed.save(own.name, own.fingerprint);
    }
    this.isSettled = this.announced.every(({ isConfirmed }) => isConfirmed);
    return undefined;
  }

  /** Stores the values that the others have confirmed, or will: they announce that only in their next greeting. */
  private notePermanent(): void {
    const { own, confirmed, voters } = this.parts;
    for (const { name, isPermanent } of own) {
      if (isPermanent !== true || name in confirmed.stored) continue;
      const all = voters();
      const claims = [...this.others].flatMap(([nodeId, settings]) =>
        settings.filter((each) => each.name === name).map((setting) => ({ ...setting, nodeId })),
      );
      const isMajority = ({ fingerprint }: AnnouncedSetting): boolean =>
        2 * claims.filter((claim) => claim.fingerprint === fingerprint && all.includes(claim.nodeId)).length >
        all.length;
      const known = claims.find(({ isConfirmed }) => isConfirmed) ?? claims.find(isMajority);
      if (known !== undefined) confirmed.save(name, known.fingerprint);
    }
  }

  private isPermanent(name: string): boolean {
    return this.parts.own.some((each) => each.name === name && each.isPermanent === true);
  }
}
