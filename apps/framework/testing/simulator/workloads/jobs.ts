import type { Context, Service, StateReader, StateWriter } from "@lockstep/domain/contract/context";
import { defineContract } from "@lockstep/domain/contract/define-contract";
import { u53, utf8 } from "@lockstep/domain/contract/fields";
import * as codec from "@lockstep/domain/contract/runtime";

const line = { line: utf8(8, "jobs of one line run in order; empty for none") };
const contract = defineContract({
  name: "jobs",
  schemaId: 100,
  version: 1,
  doc: "Starts an effect for each job.",
  commands: { Add: { id: 1, doc: "Adds a job.", roles: 0, fields: line, reply: "Counts", starts: ["Work"] } },
  queries: { Count: { id: 2, doc: "Counts the jobs.", fields: {}, reply: "Counts" } },
  replies: {
    Counts: { id: 3, doc: "Numbers of jobs.", fields: { added: u53("so far"), open: u53("unfinished") } },
  },
  effects: {
    Work: {
      id: 4,
      doc: "Does a job.",
      fields: { job: u53("its number, from 1"), ...line },
      result: { job: u53("the same number") },
      orderBy: "line",
      queueMax: 60,
    },
  },
});
const messages = new codec.ContractMessages(contract);
const { Work } = messages.effects();

export const WORK: { readonly schemaId: number; readonly name: string } = {
  schemaId: contract.schemaId,
  name: "Work",
};

export function encodeJobs(name: "Add" | "Count", fields: { readonly line?: string }): Uint8Array {
  const buffer = new codec.MessageBuffer();
  messages.codec(name).encode(fields, buffer);
  return buffer.copy();
}

/** State of the service, which notes each outcome that it should not have got. */
export class Jobs {
  added = 0;
  /** Lines of the jobs without a final outcome. */
  readonly open: Map<number, string> = new Map();
  private readonly faults: string[] = [];

  onAdd(command: { readonly line: string }, context: Context): void {
    this.add(command.line, context);
    this.onCount(command, context);
  }

  onCount(_query: object, context: Context): void {
    new (messages.encoders().Counts)().reply(context).set({ added: this.added, open: this.open.size });
  }

  /** Each copy of a backup starts a job with the same number, which must have another key in each. */
  onRestored(context: Context): void {
    this.add("", context);
  }

  onWorkOutcome(outcome: { fields: { job: number }; status: string; result?: { job: number } }): void {
    const {
      fields: { job },
      status,
      result,
    } = outcome;
    if (!this.open.has(job)) this.faults.push(`job ${job} is ${status} after its final outcome`);
    if ((result?.job ?? job) !== job) this.faults.push(`job ${job} has the result of job ${result!.job}`);
    if (status !== "unknown") this.open.delete(job);
  }

  violations(): readonly string[] {
    return this.faults;
  }

  takeSnapshot(writer: StateWriter): void {
    writer.entity("added", this.added);
    for (const [job, name] of this.open) {
      writer.entity("job", job);
      writer.text("line", name);
    }
  }

  loadSnapshot(reader: StateReader): void {
    this.added = reader.entity("added")!;
    for (let job = reader.entity("job"); job !== undefined; job = reader.entity("job")) {
      this.open.set(job, reader.text("line"));
    }
  }

  private add(name: string, context: Context): void {
    this.open.set(++this.added, name);
    Work.start(context, { job: this.added, line: name });
  }
}

/** Makes a new service, whose `jobs` the checks read. */
export function jobsService(): Service & { readonly jobs: Jobs } {
  const jobs = new Jobs();
  return Object.assign(codec.serviceMaker<codec.HandlersOf<typeof contract>>(messages)(jobs), { jobs });
}
