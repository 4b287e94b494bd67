import { TOKEN_PREFIX } from "@lockstep/domain/contract/values/personal";
import { type Signal, signal, useSignal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { LinkButton } from "../controls/buttons.tsx";
import { ConfirmButton } from "../controls/confirm-button.tsx";
import { PanelHead } from "../controls/panel-head.tsx";
import { Tick } from "../controls/tick.tsx";
import { type Answer, answered } from "../session/answered.ts";
import { http } from "../session/http.ts";
import { features } from "../shell/features.ts";
import { entryText } from "../time-machine/field-text.ts";
import { dateText } from "../units/time.ts";
import "./operator.css";

interface Kind {
  readonly kind: string;
  readonly doc?: string;
  readonly waiting: number;
  readonly unknown: number;
  readonly heldUntilUs?: number;
}

interface Effect {
  readonly id: number;
  readonly kind: string;
  readonly state: keyof typeof STATES;
  readonly attempts: number;
  readonly reason: string;
  readonly startedUs: number;
  readonly dueUs: number;
  readonly idempotencyKey: string;
  readonly fields: string;
}

/** Answer of `/v1/cluster/effects`. */
interface EffectList {
  readonly isPaused: boolean;
  readonly kinds: readonly Kind[];
  readonly effects: readonly Effect[];
  readonly hasMore: boolean;
}

const STATES = {
  waiting: "waiting",
  running: "running",
  retrying: "next attempt at",
  blocked: "waiting for an earlier one",
  unknown: "outcome unknown",
};
const REFRESH_MS = 2_000;

const list: Signal<EffectList | undefined> = signal();
const loadError: Signal<string | undefined> = signal();
const answer: Signal<Answer | undefined> = signal();
const isUnknownOnly = signal(false);
/** Id behind which the list begins; 0 for the oldest. */
const after = signal(0);

async function load(): Promise<void> {
  const filter = {
    ...(isUnknownOnly.peek() && { unknown: true }),
    ...(after.peek() > 0 && { after: after.peek() }),
  };
  try {
    list.value = (await http.peek()!.query("cluster.effects", filter)) as unknown as EffectList;
    loadError.value = undefined;
  } catch (error) {
    loadError.value = (error as Error).message;
  }
}

async function decide(action: "retry" | "abandon", filter: object): Promise<void> {
  await answered(answer, async () => {
    let total = 0;
    for (let next: object | undefined = filter; next !== undefined;) {
      const reply = await http.peek()!.command(`cluster.effects/${action}`, next);
      const { count, lastId } = reply as unknown as { count: number; lastId?: number };
      total += count;
      next = lastId === undefined ? undefined : { ...filter, after: lastId };
    }
    return `${action === "retry" ? "Retried" : "Abandoned"} ${total} ${total === 1 ? "effect" : "effects"}.`;
  });
  await load();
}

/** Screen on which an operator sees the effects that have not ended, and retries or abandons them. */
export function EffectsScreen(): JSX.Element {
  const isConnected = http.value !== undefined;
  useEffect(() => {
    if (!isConnected) return undefined;
    void load();
    const timer = setInterval(() => !document.hidden && void load(), REFRESH_MS);
    return () => clearInterval(timer);
  }, [isConnected, isUnknownOnly.value, after.value]);
  const { isPaused = false, kinds = [], effects, hasMore = false } = list.value ?? {};
  return (
    <main class="effects panel" tabIndex={0}>
      <h1 class="spoken">Effects</h1>
      {loadError.value !== undefined && <p class="complaint">{loadError.value}</p>}
      {isPaused && (
        <p class="warning">
          Effects are paused, because this cluster was restored. If it replaces the original, run{" "}
          <code>lockstep effects resume</code>.
        </p>
      )}
      <section aria-label="Pending effects">
        <PanelHead title="Pending effects" />
        <p role="status" class={answer.value?.isRefusal === true ? "complaint" : "empty"}>
          {answer.value?.text ??
            "Effects are emails, refunds and other external calls. If the outcome is unknown, the call may have succeeded: check before you retry or abandon it."}
        </p>
        <div class="selection">
          <Tick label="Only unknown outcomes" value={isUnknownOnly} />
        </div>
        {effects?.length === 0 && <p class="empty">No pending effects.</p>}
        <ul>
          {effects?.map((effect) => (
            <EffectRow
              key={effect.id}
              title={titleOf(kinds.find(({ kind }) => kind === effect.kind) ?? effect)}
              {...effect}
            />
          ))}
        </ul>
        <div class="selection">
          {after.value > 0 && <LinkButton onClick={() => (after.value = 0)}>Oldest</LinkButton>}{" "}
          {hasMore && <LinkButton onClick={() => (after.value = effects!.at(-1)!.id)}>Newer</LinkButton>}
        </div>
      </section>
      <section aria-label="Effect types">
        <PanelHead title="Effect types" />
        <ul>
          {kinds.map((kind) => (
            <KindRow key={kind.kind} {...kind} />
          ))}
        </ul>
      </section>
      <p class="empty">
        Did a user's command fail? Find it among the <a href="#rejections">rejections</a>.
      </p>
    </main>
  );
}

/** Returns the first sentence of a kind's description, or else its name. */
function titleOf({ kind, doc = kind }: Pick<Kind, "kind" | "doc">): string {
  return doc.split(/\.(?: |$)/, 1)[0]!;
}

/** Asks the features about an effect. Without an answer, its row shows the fields. */
async function subjectOf(kind: string, fields: string): Promise<string | undefined> {
  const answers = await Promise.allSettled(
    features.map(async ({ describeEffect }) => describeEffect?.(kind, JSON.parse(fields) as object)),
  );
  return answers.map((each) => (each.status === "fulfilled" ? each.value : undefined)).find(Boolean);
}

/** Personal fields arrive encrypted, and are left out. */
function fieldsText(fields: string): string {
  try {
    const entries = Object.entries(JSON.parse(fields) as object);
    return entryText(
      Object.fromEntries(entries.filter(([, value]) => !String(value).includes(TOKEN_PREFIX))),
      {},
    );
  } catch {
    return `${fields}…`; // The node cuts long fields off.
  }
}

function KindRow(props: Kind): JSX.Element {
  const { kind, waiting, unknown, heldUntilUs } = props;
  return (
    <li>
      <span>
        {titleOf(props)} <span class="dim">· {kind}</span>
      </span>
      <span class={waiting === 0 ? "dim" : ""}>
        {waiting === 0 ? "idle" : `${waiting.toLocaleString("en")} pending`}
        {unknown > 0 && `, ${unknown.toLocaleString("en")} with unknown outcome`}
        {heldUntilUs !== undefined && `, postponed until ${dateText(heldUntilUs)}`}
      </span>
      {waiting > 0 && (
        <ConfirmButton
          text="Retry all"
          question="Retry all now?"
          onConfirm={() => void decide("retry", { kind })}
        />
      )}
    </li>
  );
}

function EffectRow({
  title,
  id,
  kind,
  state,
  attempts,
  reason,
  startedUs,
  dueUs,
  idempotencyKey,
  fields,
}: Effect & { readonly title: string }): JSX.Element {
  const subject = useSignal<string>();
  useEffect(() => void subjectOf(kind, fields).then((text) => (subject.value = text)), [id]);
  const disabled = state === "running";
  return (
    <li>
      <div>
        <b>{title}</b>{" "}
        <span class={state === "unknown" ? "complaint" : ""}>
          {STATES[state]} {state === "retrying" && dateText(dueUs)}
        </span>{" "}
        <span class="dim">
          effect {id} · started {dateText(startedUs)} · attempts: {attempts} · key {idempotencyKey}
        </span>
        {reason !== "" && <div>Last failure: {reason}</div>}
        <div class="dim">{subject.value ?? fieldsText(fields)}</div>
      </div>
      <ConfirmButton
        text="Retry"
        question="Retry now?"
        disabled={disabled}
        onConfirm={() => void decide("retry", { id })}
      />
      <ConfirmButton
        text="Abandon"
        question="Abandon permanently?"
        disabled={disabled}
        onConfirm={() => void decide("abandon", { id })}
      />
    </li>
  );
}
