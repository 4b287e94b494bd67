import type { ServiceBuild } from "../node/ports.ts";
import type { ServedService } from "../state-machine/services/service-table.ts";
import {
  EACH_ITS_OWN,
  NOT_ADDED,
  REMOVED,
  type VersionStep,
} from "../state-machine/services/service-versions.ts";
import { differingContracts } from "./contract-editions.ts";

/** Time at which a higher version is activated: when an operator asks for it, or as soon as every voter supports it. */
export type ActivationPolicy = "asked" | "auto";

/** Reason why a version is not activated. */
export interface ActivationRefusal {
  readonly code:
    | "VERSION_NOT_HIGHER"
    | "VERSION_UNSUPPORTED"
    | "VOTER_SILENT"
    | "CONTRACTS_DIFFER"
    | "CHANGE_PENDING"
    | "NOT_REMOVABLE";
  readonly message: string;
}

/** A service with a version of its own; or all services together, while one number counts them. */
export interface CountedService {
  /** 0 for all services together. */
  readonly schemaId: number;
  readonly name: string;
  /** Version that the log has activated. */
  readonly active: number;
}

interface ActivationParts {
  readonly nodeId: number;
  /** Build of this node. */
  readonly build: ServiceBuild;
  /** Numbers of all members that vote, also of those that are about to leave. */
  readonly voters: () => readonly number[];
  /** True if a change of the members is in the log and not in force yet. */
  readonly isChanging: () => boolean;
  /** Number that counts all services, or EACH_ITS_OWN, at the applied index. */
  readonly activeVersion: () => number;
  /** Services and their versions at the applied index. */
  readonly services: () => readonly ServedService[];
  /** True if this node's build has retired that version of a service. Default: it has retired none. */
  readonly hasRetired?: (schemaId: number, version: number) => boolean;
}

/** Schema id of all services together. */
const ALL = 0;

/**
 * Compares the builds of the members: the leader may activate a version of a service that every voter has announced
 * over an open connection. A voter that is down has not announced it. It may come back with an older build, which could
 * store the log and not apply it, and an irreversible activation should not begin with one voter fewer.
 *
 * The leader checks this when it appends ActivateVersion. No node checks it again when it applies the command: the
 * result has to be the same on every node and in every replay. A voter that is given an older build in between does no
 * harm to the others, whichever member leads: it refuses to apply what it does not know (VersionUnsupportedError).
 *
 * In logs of earlier builds one number counts the versions of all services. The first activation of a single service
 * ends that; until every voter has a build that supports it, the number goes on.
 */
export class Activation {
  /** Versions by schema id that this node, or a leader before it, has appended; they may not be applied yet. */
  private readonly proposed = new Map<number, number>();
  /** Versions by schema id that the leaders before this node have appended. */
  private inherited: ReadonlyMap<number, number> = new Map();
  /** Last announced build of each member, connected or not. */
  private readonly announced = new Map<number, ServiceBuild>();
  private readonly connected = new Set<number>();

  constructor(private readonly parts: ActivationParts) {}

  /**
   * Begins to lead.
   *
   * @param inherited by schema id: versions that the log activates and this node has not applied yet
   */
  takeOver(inherited: ReadonlyMap<number, number>): void {
    this.inherited = inherited;
    this.proposed.clear();
    for (const [schemaId, version] of inherited) this.proposed.set(schemaId, version);
  }

  /** Notes the steps that this node has appended as the leader. */
  onProposed(steps: readonly VersionStep[]): void {
    for (const { schemaId, version } of steps) this.proposed.set(schemaId, version);
  }

  /** Notes the build of a member that introduced itself. */
  onBuildAnnounced(nodeId: number, build: ServiceBuild): void {
    this.announced.set(nodeId, build);
    this.connected.add(nodeId);
  }

  /** Handles the loss of the connection to a member. */
  forget(nodeId: number): void {
    this.connected.delete(nodeId);
  }

  /** True if every voter has announced its build since this node was started. */
  get hasMetVoters(): boolean {
    return this.parts.voters().every((nodeId) => this.lastBuildOf(nodeId) !== undefined);
  }

  /** Returns the build of a member; `undefined` while the member is not connected. */
  buildOf(nodeId: number): ServiceBuild | undefined {
    const isConnected = nodeId === this.parts.nodeId || this.connected.has(nodeId);
    return isConnected ? this.lastBuildOf(nodeId) : undefined;
  }

  /**
   * True if the member is connected, and its build does not support an active version, or one that is about to be
   * active.
   */
  isTooOld(nodeId: number): boolean {
    const build = this.buildOf(nodeId);
    if (build === undefined) return false;
    const counted = this.isEachCounted ? this.each : [this.together];
    return counted.some(
      (one) => one.active !== REMOVED && supportedBy(build, one.schemaId) < this.neededBy(one),
    );
  }

  /**
   * Lists the versions that can be raised: one for each service, or one for all while a voter's build supports only
   * that.
   */
  get counted(): readonly CountedService[] {
    const canCountEach = this.parts.voters().every((nodeId) => hasVersions(this.lastBuildOf(nodeId)));
    return this.isEachCounted || canCountEach ? this.each : [this.together];
  }

  /** Returns the highest version that may be activated; the active one when there is no higher. */
  possibleOf({ schemaId, active }: CountedService): number {
    const builds = this.parts.voters().map((nodeId) => this.buildOf(nodeId));
    const common = Math.min(...builds.map((build) => supportedBy(build, schemaId)));
    return this.refusal(common, schemaId) === undefined ? common : active;
  }

  /** Steps that raise every service to the highest version that may be activated. */
  get possibleSteps(): readonly VersionStep[] {
    return this.stepsTo((one) => this.possibleOf(one));
  }

  /**
   * Steps at the beginning of a log without commands: the highest versions that all voters support, as they last
   * announced them. The leader does not wait for a voter that lost its connection since, or for a change of the
   * members: the first command would then decide.
   */
  get initialSteps(): readonly VersionStep[] {
    const builds = this.parts.voters().map((nodeId) => this.lastBuildOf(nodeId));
    const { fingerprints } = this.parts.build;
    const areAlike = builds.every(
      (build) => build !== undefined && differingContracts(fingerprints, build.fingerprints).length === 0,
    );
    if (!areAlike) return [];
    return this.stepsTo(({ schemaId }) => Math.min(...builds.map((build) => supportedBy(build, schemaId))));
  }

  /** Steps to the highest versions of this node's build, whatever the other voters support. */
  get ownSteps(): readonly VersionStep[] {
    return this.stepsTo(({ schemaId }) => supportedBy(this.parts.build, schemaId), this.each);
  }

  /**
   * Returns the steps that activate a version that is not refused.
   *
   * @param schemaId of the service; 0 for each service that supports the version
   */
  steps(version: number, schemaId: number = ALL): readonly VersionStep[] {
    return this.stepsTo((one) => {
      const isAsked = schemaId === ALL || schemaId === one.schemaId;
      return isAsked ? this.goalOf(one, version, schemaId) : one.active;
    });
  }

  /**
   * Returns the reason why this version may not be activated now; `undefined` if it may. The active version may be
   * activated again, with no steps: an operator whose answer was lost repeats the request.
   *
   * @param schemaId as for `steps`
   */
  refusal(version: number, schemaId: number = ALL): ActivationRefusal | undefined {
    const asked = this.counted.filter((one) => schemaId === ALL || one.schemaId === schemaId);
    const raised = asked.filter((one) => one.active < this.goalOf(one, version, schemaId));
    const highestOf = (build: ServiceBuild): number =>
      Math.max(...asked.map((one) => supportedBy(build, one.schemaId)));
    const ofName = schemaId === ALL ? "" : ` of ${asked.map(({ name }) => name).join()}`;
    if (asked.length > 0 && asked.every(({ active }) => active === REMOVED)) {
      const advice = "to start it afresh, give it another name";
      return { code: "VERSION_NOT_HIGHER", message: `${asked[0]!.name} was removed: ${advice}` };
    }
    if (raised.length === 0 && version <= highestOf(this.parts.build)) {
      const active = Math.max(...asked.map((one) => (one.active === REMOVED ? 0 : one.active)));
      if (active === version) return undefined;
      return {
        code: "VERSION_NOT_HIGHER",
        message: `version ${active}${ofName} is active, and no version can be lowered: version ${version} is not activated`,
      };
    }
    const retired = raised.find((one) => this.hasRetired(one, this.goalOf(one, version, schemaId)));
    if (retired !== undefined) {
      return {
        code: "VERSION_UNSUPPORTED",
        message: `the leader's build has retired version ${version} of ${retired.name}: lockstep upgrade lists the version to activate`,
      };
    }
    const unmet = raised
      .map((one) => this.unmetNeed(one, this.goalOf(one, version, schemaId), version, schemaId))
      .find((each) => each !== undefined);
    if (unmet !== undefined) return unmet;
    if (this.parts.isChanging()) {
      return {
        code: "CHANGE_PENDING",
        message: "the members are changing: try again when members list shows the result",
      };
    }
    for (const nodeId of this.parts.voters()) {
      const build = this.buildOf(nodeId);
      if (build === undefined) {
        return {
          code: "VOTER_SILENT",
          message: `node ${nodeId} is not connected, and may come back with another build: start it, or remove it from the members`,
        };
      }
      if (highestOf(build) < version) return unsupported(nodeId, highestOf(build), version, ofName);
      for (const one of raised) {
        const [supported, goal] = [supportedBy(build, one.schemaId), this.goalOf(one, version, schemaId)];
        if (supported < goal) return unsupported(nodeId, supported, goal, ` of ${one.name}`);
      }
    }
    for (const nodeId of this.parts.voters()) {
      const { fingerprints } = this.parts.build;
      const [differing] = differingContracts(fingerprints, this.buildOf(nodeId)!.fingerprints);
      if (differing === undefined) continue;
      return {
        code: "CONTRACTS_DIFFER",
        message: `node ${nodeId} and the leader run different editions of contract ${differing}: start all on one build`,
      };
    }
    return undefined;
  }

  /** Explains why this node's build has no service of this name. Members announce their services by schema id alone. */
  whyUnknown(name: string): string {
    const known = `there are ${this.counted.map((one) => one.name).join(", ")}`;
    const isOwn = ({ schemaId }: { readonly schemaId: number }): boolean =>
      this.parts.build.fingerprints.some((own) => own.schemaId === schemaId);
    const others = [...this.announced].flatMap(([nodeId, build]) =>
      build.fingerprints.every(isOwn) ? [] : nodeId,
    );
    if (others.length === 0) return `the leader's build has no service called ${name}; ${known}`;
    const builds =
      others.length === 1
        ? `build of node ${others[0]} has`
        : `builds of nodes ${others.sort((a, b) => a - b).join(", ")} have`;
    return (
      `the build of the leader, node ${this.parts.nodeId}, lacks ${name}, and the ${builds} more services: ` +
      "install the new build on all nodes first"
    );
  }

  /** Returns the step that removes an extension. Every build that runs an extension can remove it. */
  removal(name: string): VersionStep | ActivationRefusal {
    const optional = this.parts.services().find(({ service }) => service.name === name)?.service.optional;
    const isOptional = optional !== undefined && optional.isPermanent !== true;
    const one = this.each.find((each) => each.name === name);
    const from = one === undefined ? NOT_ADDED : this.atLogEnd(one);
    if (isOptional && from !== NOT_ADDED && from !== REMOVED) {
      return { schemaId: one!.schemaId, from, version: REMOVED };
    }
    return {
      code: "NOT_REMOVABLE",
      message: `${name} is not an active extension: lockstep upgrade lists them`,
    };
  }

  /**
   * Returns the version in which a command will be applied that this node, as the leader, appends now.
   *
   * @param schemaId of the command's service
   */
  readonly versionAtLogEnd = (schemaId: number): number => {
    const active = this.each.find((one) => one.schemaId === schemaId)?.active ?? 1;
    return Math.max(active, this.inherited.get(schemaId) ?? this.inherited.get(ALL) ?? 0);
  };

  private get each(): CountedService[] {
    return this.parts.services().map(({ service, version }) => ({
      schemaId: service.schemaId,
      name: service.name,
      active: version,
    }));
  }

  private get together(): CountedService {
    return { schemaId: ALL, name: "the services", active: this.parts.activeVersion() };
  }

  /** True if each service has a version of its own at the end of the log. */
  private get isEachCounted(): boolean {
    const isProposed = [...this.proposed.keys()].some((schemaId) => schemaId !== ALL);
    return isProposed || this.parts.activeVersion() === EACH_ITS_OWN;
  }

  /** Refuses version `goal` of an extension before the version of its product that has its hooks and requests. */
  private unmetNeed(
    { schemaId, name }: CountedService,
    goal: number,
    version: number,
    askedId: number,
  ): ActivationRefusal | undefined {
    const optional = this.parts.services().find(({ service }) => service.schemaId === schemaId)
      ?.service.optional;
    const needs = optional?.needsIn?.(goal) ?? optional?.needs ?? {};
    const versionOf = (one: CountedService): number =>
      Math.max(this.atLogEnd(one), askedId === ALL ? this.goalOf(one, version, ALL) : 0);
    const other = this.each.find((one) => one.name in needs && versionOf(one) < needs[one.name]!);
    if (other === undefined) return undefined;
    const step = `${other.name} ${needs[other.name]}`;
    return {
      code: "VERSION_UNSUPPORTED",
      message: `${name} needs a newer ${other.name}: run lockstep upgrade activate ${step} first`,
    };
  }

  /** Returns the version that a build must support to apply the whole log. */
  private neededBy(one: CountedService): number {
    const version = this.atLogEnd(one);
    return version === REMOVED ? one.active : version;
  }

  private atLogEnd({ schemaId, active }: CountedService): number {
    return Math.max(active, this.proposed.get(schemaId) ?? 0);
  }

  /**
   * Returns the version to activate: the highest that the service has, if it does not have the version asked for. When all
   * services are asked for, an extension rises only as far as its product allows, and does not stop the others.
   */
  private goalOf(one: CountedService, version: number, askedId: number): number {
    let goal = Math.min(version, supportedBy(this.parts.build, one.schemaId));
    if (askedId !== ALL) return goal;
    while (goal > one.active && this.unmetNeed(one, goal, version, ALL) !== undefined) goal--;
    return this.hasRetired(one, goal) ? one.active : goal;
  }

  private hasRetired({ schemaId }: CountedService, version: number): boolean {
    return this.parts.hasRetired?.(schemaId, version) === true;
  }

  private stepsTo(
    goalOf: (one: CountedService) => number,
    counted: readonly CountedService[] = this.counted,
  ): readonly VersionStep[] {
    const steps = counted.map((one): VersionStep => {
      const [from, goal] = [this.atLogEnd(one), goalOf(one)];
      return {
        schemaId: one.schemaId,
        from,
        version: this.hasRetired(one, goal) ? from : Math.max(from, goal),
      };
    });
    const raised = steps.filter(({ from, version }) => version > from);
    // Where one number counted all services, the log states which version each had: a replay cannot know it otherwise.
    const isStated = !this.isEachCounted && this.parts.activeVersion() > 1;
    return raised.length > 0 && isStated
      ? steps.filter(({ version }) => version !== NOT_ADDED && version !== REMOVED)
      : raised;
  }

  private lastBuildOf(nodeId: number): ServiceBuild | undefined {
    return nodeId === this.parts.nodeId ? this.parts.build : this.announced.get(nodeId);
  }
}

/** True if the build announces a version for each service; older builds announce none. */
function hasVersions(build: ServiceBuild | undefined): boolean {
  const { fingerprints = [] } = build ?? {};
  return fingerprints.length > 0 && fingerprints.every(({ version = 0 }) => version > 0);
}

/** Returns the highest version that the build supports; 0 if the build lacks the service, or is unknown. */
function supportedBy(build: ServiceBuild | undefined, schemaId: number): number {
  if (build === undefined) return 0;
  if (schemaId === ALL) return build.versionMax;
  return build.fingerprints.find((one) => one.schemaId === schemaId)?.version ?? 0;
}

function unsupported(nodeId: number, supported: number, version: number, ofName: string): ActivationRefusal {
  return {
    code: "VERSION_UNSUPPORTED",
    message: `node ${nodeId} supports versions up to ${supported}${ofName}: start it with a build that supports version ${version}${ofName}`,
  };
}
