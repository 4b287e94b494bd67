import type { Attempt, AttemptEnd } from "@lockstep/cluster/effects/effect-runner";
import type { ServicesModule } from "@lockstep/cluster/snapshots/snapshot-worker";
import type { Application } from "../../application.ts";
import { openSecretBox } from "../../node/files/key-file.ts";
import type { NodeOptions } from "../../node/options/options.ts";
import type { Ask } from "../../node/workers/worker-pool.ts";
import { attempt } from "../../ports/effect-functions.ts";

export interface ThreadAttempt {
  readonly module: ServicesModule;
  /** Index in the application's `effects`. */
  readonly loader: number;
  readonly name: string;
  readonly begun: Attempt;
  readonly options: NodeOptions;
}

/** Runs an effect's function in a worker thread. */
export async function attemptInThread(
  { module, loader, name, begun, options }: ThreadAttempt,
  ask: Ask,
): Promise<AttemptEnd> {
  const application = ((await import(module.url)) as Record<string, Application>)[module.name]!;
  const { functions } = await application.effects![loader]!();
  const { fields, ...facts } = begun;
  return attempt(functions[name]!, fields, {
    ...facts,
    options,
    signal: new AbortController().signal, // An abort ends the whole thread.
    secretFor: (purpose) => openSecretBox(options.data).derive(purpose),
    query: (path, given = {}) => ask([path, given]) as Promise<never>,
    sendEmail: () => Promise.reject(new Error("an effect in a worker thread cannot send emails")),
  });
}
