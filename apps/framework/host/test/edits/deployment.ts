import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { AnswersDifferError } from "@lockstep/cluster/consistency/answer-comparison";
import { NodeAnswers, StateDiffersError } from "@lockstep/cluster/consistency/node-answers";
import type { Batch } from "@lockstep/cluster/log/batches/batch";
import { readBatches } from "@lockstep/cluster/log/stored-log";
import { restore } from "@lockstep/cluster/node/node-recovery";
import { SILENT_LOGGER } from "@lockstep/cluster/node/ports";
import { loadSnapshot, readHead } from "@lockstep/cluster/snapshots/snapshot-format";
import { SnapshotImage } from "@lockstep/cluster/snapshots/snapshot-image";
import type { LoadableSnapshots } from "@lockstep/cluster/snapshots/snapshot-store";
import { replay } from "@lockstep/cluster/state-machine/replay";
import { StateMachine } from "@lockstep/cluster/state-machine/state-machine";
import { encodeOpenSession, encodeVersionStep } from "@lockstep/cluster/state-machine/system-messages";
import type { PastLog } from "@lockstep/cluster/time-travel/past";
import { EMPTY_CONFIGURATION } from "@lockstep/cluster/raft/configuration";
import type { Caller } from "@lockstep/domain/contract/context";
import { BatchMaker, CLUSTER_ID } from "@lockstep/test-kit/drawing/batch-maker";
import { makeDirectory } from "@lockstep/test-kit/processes/program";
import type { Application } from "../../application.ts";
import { ChangedAnswersError } from "../../node/versions/changed-answer.ts";
import { checkContracts } from "../../node/versions/contract-editions.ts";
import { writeServiceNotes } from "../../node/versions/declared-services.ts";
import { checkEdits } from "../../node/versions/edit-check.ts";
import { serviceVersionsOf } from "../../node/versions/service-versions.ts";

/** A node with the checks and files of a real start. Its log and snapshots are in memory, so that a start takes milliseconds. */
export class Deployment {
  application!: Application;
  machine!: StateMachine;
  /** Exceptions of handlers since the last start. */
  readonly failures: unknown[] = [];
  private readonly data = makeDirectory();
  private readonly directory = join(this.data, "node-1");
  private readonly maker = new BatchMaker();
  private readonly batches: Batch[] = [];
  /** Newest first. The log begins after the last one. */
  private images: SnapshotImage[] = [];
  private answers: NodeAnswers | undefined;
  private sessionId = 0;
  private correlationId = 0;

  /** Replaces the running build, unless the new one is refused. @throws the refusal */
  async start(application: Application): Promise<void> {
    const { data, directory, snapshots, log } = this;
    await this.stop();
    mkdirSync(directory, { recursive: true });
    const active = new Map(this.machine?.services.versions);
    await checkEdits(application, directory, async () => active);
    checkContracts(data, application, (schemaId) => active.get(schemaId) ?? 0);
    const makeMachine = (): StateMachine =>
      new StateMachine({
        services: () => application.services(),
        versions: serviceVersionsOf(application),
        clusterId: CLUSTER_ID,
        seed: 1,
        onHandlerError: (failure) => void this.failures.push((answers.failure = failure).error),
      });
    const answers: NodeAnswers = new NodeAnswers({
      directory,
      log,
      snapshots,
      makeMachine,
      logger: SILENT_LOGGER,
    });
    const machine = restore({ log, snapshots, makeMachine, fromAfar: true }, log.lastIndex);
    try {
      replay({ log, machine, onOutputs: (outputs, batch) => answers.check(machine, outputs, batch) });
      if (machine.halt !== undefined) throw machine.halt.error;
    } catch (error) {
      await answers.close();
      const isRefused = error instanceof AnswersDifferError || error instanceof StateDiffersError;
      throw isRefused ? new ChangedAnswersError(error, application, { nodeId: 1, directory }) : error;
    }
    answers.accept();
    writeServiceNotes(directory, application);
    Object.assign(this, { application, machine, answers });
    this.failures.length = 0;
    const session = {
      nonce: new Uint8Array(16),
      principalId: 1,
      roles: 0,
      timeoutMs: 1_000,
      replyRingBytes: 4_096,
      flags: 0,
    };
    if (this.batches.length > 0) return;
    for (const served of machine.services.all.filter((each) => each.hasRetired(each.version))) {
      const { service, version: from, supported } = served;
      this.system(encodeVersionStep({ schemaId: service.schemaId, from, version: supported.oldestVersion! }));
    }
    this.system(encodeOpenSession(session));
    this.sessionId = machine.appliedPosition;
  }

  async stop(): Promise<void> {
    await this.answers?.close();
  }

  activate(): void {
    for (const { service, version: from, supported } of this.machine.services.all) {
      if (from < supported.version) {
        this.system(encodeVersionStep({ schemaId: service.schemaId, from, version: supported.version }));
      }
    }
  }

  /** Takes a snapshot, and trims the log to the one before. */
  snapshot(): void {
    const place = {
      term: 1,
      hash: this.batches.at(-1)!.hash,
      membership: { index: 0, configuration: EMPTY_CONFIGURATION, members: [] },
    };
    this.images = [SnapshotImage.of(this.machine, place), ...this.images.slice(0, 1)];
  }

  command(caller: Caller, message: Uint8Array): void {
    const acknowledged = this.correlationId++;
    this.apply(
      this.maker.make([
        {
          sessionId: this.sessionId,
          first: this.correlationId,
          acknowledged,
          commands: [{ message, ...caller }],
        },
      ]),
    );
  }

  system(message: Uint8Array, afterUs = 0): void {
    this.apply(this.maker.system([message], afterUs));
  }

  private apply(batch: Batch): void {
    this.batches.push(batch);
    const outputs = this.machine.apply(batch);
    if (outputs === undefined) throw this.machine.halt!.error;
    this.answers!.add(batch, outputs);
  }

  private get snapshots(): LoadableSnapshots {
    const list = this.images.map((image) => readHead(image).info);
    return {
      list,
      nameOf: ({ index }) => `snapshot ${index}`,
      load: (info, machine) => void loadSnapshot(this.images[list.indexOf(info)]!, machine),
      reject() {},
    };
  }

  private get log(): PastLog {
    const { batches } = this;
    return {
      firstIndex: (this.snapshots.list.at(-1)?.index ?? 0) + 1,
      lastIndex: batches.length,
      hashAt: (index) => batches[index - 1]!.hash,
      read: (from, bytesMax, visit, to?: number) =>
        readBatches(
          (index) => batches[index - 1]!.bytes,
          from,
          Math.min(to ?? Infinity, batches.length),
          bytesMax,
          visit,
        ),
    };
  }
}
