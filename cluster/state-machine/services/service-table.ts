import type { Service } from "@lockstep/domain/contract/context";
import { SYSTEM_SCHEMA_ID } from "@lockstep/domain/contract/errors/system-rejections";
import { assert } from "../../assert.ts";
import { MESSAGE_HEADER_BYTES } from "../../log/batches/batch.ts";
import { NOT_ADDED, REMOVED, type SupportedVersion } from "./service-versions.ts";
import { schemaIdOf } from "../system-messages.ts";
import { VersionRetiredError } from "../version-unsupported-error.ts";

/** Service with its active version. */
export class ServedService {
  /** Version that the log has activated. Hot path: handlers see it as `context.version`. */
  version: number;

  constructor(
    readonly service: Service,
    readonly supported: SupportedVersion,
  ) {
    this.version = service.optional === undefined ? 1 : NOT_ADDED;
  }

  get isRunning(): boolean {
    return this.version !== NOT_ADDED && this.version !== REMOVED;
  }

  /**
   * True if the build no longer has the behaviour of this version. An extension that is not added has none, but a fork does:
   * its rules stand in the product's code.
   */
  hasRetired(version: number): boolean {
    const isAbsent = version === NOT_ADDED && this.service.optional?.isPermanent !== true;
    return !isAbsent && version < (this.supported.oldestVersion ?? 0);
  }

  /** @throws VersionUnsupportedError if the build has retired this version */
  refuseRetired(version: number, position: number): void {
    if (!this.hasRetired(version)) return;
    throw new VersionRetiredError(this.service.name, version, this.supported.oldestVersion!, position);
  }
}

/**
 * Services of a machine, found by the schema id of a message. An optional service leaves no trace in answers, hashes or
 * snapshots until the log adds it, so builds with and without it can share a cluster.
 */
export class ServiceTable {
  /** Services of the build, in the order of their schema ids: they are notified of sessions and activations in this order. */
  readonly all: readonly ServedService[];
  /** Running services, in the same order. */
  served: readonly ServedService[];
  /** Running services by schema id. Dense in memory as long as ids are small. Hot path. */
  readonly bySchemaId: (ServedService | undefined)[];
  /** True if a running extension sends requests to other services. */
  hasActors = false;
  /** See `ClusterStatus.activeVersions`. */
  activeVersions: Readonly<Record<number, number>>;
  /** See `ClusterStatus.olderVersions`. */
  olderVersions: Readonly<Record<number, number>> | undefined;
  /**
   * A service whose present version the build has retired. That is so only at the beginning of a log, where nothing but
   * activations may be applied until they have raised it.
   */
  retired: ServedService | undefined;
  /** Schema ids of removed services that the build no longer has. */
  private readonly gone = new Set<number>();

  /**
   * @param versionMax highest version of the services that `versions` does not name
   * @param versions versions that the build supports, by service
   */
  constructor(
    services: readonly Service[],
    versionMax: number = 1,
    versions: readonly SupportedVersion[] = [],
  ) {
    const inOrder = services.toSorted((a, b) => a.schemaId - b.schemaId);
    this.all = inOrder.map((service) => {
      const { schemaId } = service;
      const supported = versions.find((each) => each.schemaId === schemaId);
      return new ServedService(service, supported ?? { schemaId, version: versionMax });
    });
    const largest = inOrder.at(-1)?.schemaId ?? 0;
    this.bySchemaId = [];
    this.bySchemaId.length = largest + 1;
    this.bySchemaId.fill(undefined); // The ids of a history are around 60,000, and `Array.from` takes a millisecond for so many.
    for (const [at, served] of this.all.entries()) {
      const { schemaId } = served.service;
      assert(schemaId > SYSTEM_SCHEMA_ID && schemaId < 65_536);
      assert(inOrder[at - 1]?.schemaId !== schemaId); // Two services cannot share a schema.
      if (served.isRunning) this.bySchemaId[schemaId] = served;
    }
    this.served = this.all.filter(({ isRunning }) => isRunning);
    this.activeVersions = versionsOf(this.served);
    this.findRetired();
  }

  /** Running services in the order of their schema ids. */
  get inOrder(): readonly Service[] {
    return this.served.map(({ service }) => service);
  }

  /** Finds a service of the build, running or not. */
  find(schemaId: number): ServedService | undefined {
    return this.all.find(({ service }) => service.schemaId === schemaId);
  }

  /** Versions of the running and of the removed services, in the order of their schema ids: part of the replicated state. */
  get versions(): (readonly [schemaId: number, version: number])[] {
    const added = this.all.filter(({ version }) => version !== NOT_ADDED);
    return [
      ...added.map(({ service, version }) => [service.schemaId, version] as const),
      ...Array.from(this.gone, (schemaId) => [schemaId, REMOVED] as const),
    ].sort(([a], [b]) => a - b);
  }

  /** Sets the version of a service, which adds or removes an optional one. A removed one need not be in the build. */
  setVersion(schemaId: number, version: number): void {
    const served = this.find(schemaId);
    if (served === undefined) {
      assert(version === REMOVED);
      this.gone.add(schemaId);
      return;
    }
    served.version = version;
    this.bySchemaId[schemaId] = served.isRunning ? served : undefined;
    this.served = this.all.filter(({ isRunning }) => isRunning);
    this.activeVersions = versionsOf(this.served);
    served.service.optional?.switchTo(served.isRunning ? version : 0);
    this.hasActors = this.served.some(({ service }) => service.optional?.acts === true);
    const older = this.served.filter(
      (each) => each.service.optional !== undefined && each.version < each.supported.version,
    );
    this.olderVersions = older.length === 0 ? undefined : versionsOf(older);
    this.findRetired();
  }

  /** Updates `retired` after a change of versions. */
  findRetired(): void {
    this.retired = this.all.find((served) => served.hasRetired(served.version));
  }

  /** @throws VersionUnsupportedError while a service is in a version that the build has retired */
  refuseRetired(position: number): void {
    this.retired?.refuseRetired(this.retired.version, position);
  }

  /** Names the command or query of a message, such as `exchange.PlaceOrder`. It shows no field, so it may be logged. */
  nameOf(view: DataView, offset: number): string {
    const [templateId, schemaId] = [view.getUint16(offset + 2, true), view.getUint16(offset + 4, true)];
    const service = this.bySchemaId[schemaId]?.service;
    return `${service?.name ?? "cluster"}.${service?.nameOf?.(templateId) ?? templateId}`;
  }

  /**
   * Checks the foreign bytes of a message for a service. Every build refuses a message of a version that is not active:
   * builds that support it and builds that do not must have the same in their logs.
   *
   * @param versionAtLogEnd returns the version of a service, by its schema id, at the end of a log that is not applied
   *   yet; by default the active one
   * @returns the fault, for the sender; `undefined` when the message is well-formed
   */
  validate(
    view: DataView,
    offset: number,
    length: number,
    versionAtLogEnd?: (schemaId: number) => number,
  ): string | undefined {
    if (length < MESSAGE_HEADER_BYTES) {
      return `a message has a header of ${MESSAGE_HEADER_BYTES} bytes, here are ${length}`;
    }
    const schemaId = schemaIdOf(view, offset);
    if (schemaId === SYSTEM_SCHEMA_ID) return "messages of schema 0 are the cluster's own";
    const served = this.bySchemaId[schemaId];
    if (served === undefined) {
      const absent = this.find(schemaId);
      if (absent?.version === REMOVED) return `the extension ${absent.service.name} was removed`;
      if (absent !== undefined) {
        return `the extension ${absent.service.name} is not active yet: see lockstep upgrade`;
      }
      const known = this.inOrder.map((each) => `${each.schemaId} (${each.name})`).join(", ");
      return `no service has schema id ${schemaId}; there are ${known}`;
    }
    const { service, version } = served;
    const asked = view.getUint16(offset + 6, true);
    if (asked > version && asked > (versionAtLogEnd?.(schemaId) ?? version)) {
      return `the message has version ${asked} of ${service.name}, and version ${version} is active: it is accepted once version ${asked} is activated`;
    }
    return service.validate(view, offset, length, version);
  }
}

const versionsOf = (services: readonly ServedService[]): Record<number, number> =>
  Object.fromEntries(services.map(({ service, version }) => [service.schemaId, version]));
