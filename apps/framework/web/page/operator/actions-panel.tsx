import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { useEffect } from "preact/hooks";
import { LinkButton } from "../controls/buttons.tsx";
import { PanelHead } from "../controls/panel-head.tsx";
import { client, isOnline } from "../session/session.ts";
import type { Labels } from "../shell/features.ts";
import { hasScreen } from "../shell/shell.tsx";
import { askPast } from "../time-machine/ask-past.ts";
import { dateText } from "../units/time.ts";
import { answer } from "./operate.ts";
import { showingFailure } from "../session/failed-loads.ts";

interface Action {
  readonly position: number;
  readonly timeUs: number;
  readonly principalId: number;
  readonly isRefused: boolean;
  readonly command: { readonly service: string; readonly name: string; readonly fields: object };
}

interface Found {
  readonly actions: readonly Action[];
  readonly next?: number;
}

const FIELDS_LENGTH_MAX = 120;

const actions: Signal<readonly Action[]> = signal([]);
const next: Signal<number | undefined> = signal();
const names: Signal<ReadonlyMap<number, string>> = signal(new Map());

async function load(before?: number): Promise<void> {
  const { principals } = await client.peek()!.query("access.principals", {});
  names.value = new Map(principals.map(({ principalId, name }) => [principalId, name]));
  const found = await askPast<Found>("past.actions", before === undefined ? {} : { before });
  actions.value = before === undefined ? found.actions : [...actions.peek(), ...found.actions];
  next.value = found.next;
}

/** Commands of operators, deposits and withdrawals, and commands that a key was refused. */
export function ActionsPanel({ labels = {} }: { readonly labels?: Labels }): JSX.Element {
  const before = next.value;
  // Each action on this screen adds a command.
  useEffect(() => void showingFailure("the audit trail", load()), [answer.value, isOnline.value]);
  return (
    <section aria-label="Audit trail">
      <PanelHead title="Audit trail" />
      <ul class="actions">
        {actions.value.map(({ command, isRefused, position, principalId, timeUs }) => (
          <li key={position}>
            {hasScreen("time-machine") ? (
              <a href={`#time-machine/${position}`}>{dateText(timeUs)}</a>
            ) : (
              dateText(timeUs)
            )}{" "}
            <b>{names.value.get(principalId) ?? principalId}</b> {command.name}{" "}
            <span class="dim">{shortened(command.fields, labels)}</span>
            {isRefused && <span class="warning"> denied: the key lacks this permission</span>}
          </li>
        ))}
      </ul>
      {before !== undefined && <LinkButton onClick={() => void load(before)}>Older</LinkButton>}
    </section>
  );
}

function shortened(fields: object, labels: Labels): string {
  const labelled = (name: string, value: unknown): unknown =>
    Array.isArray(value) && (name === "roles" || name === "rights")
      ? (value as string[]).map((each) => labels[each] ?? each)
      : value;
  const text = Object.entries(fields)
    .map(
      ([name, value]) =>
        `${name} ${typeof value === "object" ? JSON.stringify(labelled(name, value)) : value}`,
    )
    .join(", ");
  return text.length > FIELDS_LENGTH_MAX ? `${text.slice(0, FIELDS_LENGTH_MAX)}…` : text;
}
