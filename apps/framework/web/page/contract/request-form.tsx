import type { Api, LockstepClient, LockstepError } from "@lockstep/gateway/client";
import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { ActionButton } from "../controls/buttons.tsx";
import { Choice } from "../controls/choice.tsx";
import { TextField } from "../controls/text-field.tsx";
import { client, isOnline } from "../session/session.ts";
import { type ContractRequest, pathOf, type Schema, wordsOf } from "./contract.ts";
import { formOf, type Typed, valueOf } from "./field-value.ts";
import type { Fields } from "./readable.ts";
import { ValueView } from "./value-view.tsx";
import { submitted } from "../controls/bound.ts";

interface Answered {
  readonly path: string;
  /** Undefined if the request was refused. */
  readonly reply: Fields | undefined;
  readonly refusal: string;
}

/** Input by path and field; it stays while other forms are shown. */
const typed: Signal<Readonly<Record<string, Typed>>> = signal({});
const complaints: Signal<Readonly<Record<string, string>>> = signal({});
const answered: Signal<Answered | undefined> = signal();
const isSending = signal(false);

/** Form for a command or query, generated from its schema. */
export function RequestForm({ request }: { readonly request: ContractRequest }): JSX.Element {
  const { kind, name, doc, schema } = request;
  const path = pathOf(request);
  return (
    <form
      class="panel request-form scroll"
      aria-label={wordsOf(name)}
      onSubmit={submitted(() => void send(request))}
    >
      <h2>{wordsOf(name)}</h2>
      <p class="dim">{doc}</p>
      {Object.entries(schema.properties ?? {}).map(([field, each]) => (
        <Field key={`${path} ${field}`} path={path} name={field} schema={each} />
      ))}
      <ActionButton type="submit" disabled={isSending.value || !isOnline.value}>
        {kind === "command" ? wordsOf(name) : "Run query"}
      </ActionButton>
      <div role="status">{answered.value?.path === path && <AnswerView answer={answered.value} />}</div>
    </form>
  );
}

function AnswerView({ answer: { reply, refusal } }: { readonly answer: Answered }): JSX.Element {
  if (reply === undefined) return <p class="complaint">{refusal}</p>;
  return Object.keys(reply).length === 0 ? <p class="buy">Done.</p> : <ValueView fields={reply} />;
}

interface FieldProps {
  readonly path: string;
  readonly name: string;
  readonly schema: Schema;
}

function Field({ path, name, schema }: FieldProps): JSX.Element {
  const id = `${path} ${name}`;
  const value = typed.value[id];
  const set = (next: Typed): void => {
    typed.value = { ...typed.peek(), [id]: next };
  };
  const label = wordsOf(schema.title ?? name);
  const complaint = complaints.value[id];
  return (
    <div class="contract-field">
      {fieldOf()}
      <p class="dim">{schema.description}</p>
    </div>
  );

  function fieldOf(): JSX.Element {
    switch (formOf(schema)) {
      case "checkbox":
        return (
          <label class="check">
            <input
              type="checkbox"
              checked={value === "true"}
              onChange={({ currentTarget }) => set(String(currentTarget.checked))}
            />
            {label}
          </label>
        );
      case "choice": {
        const names = (schema.enum ?? []).map((each) => each ?? "");
        const options = names.map((each) => [each, each === "" ? "–" : wordsOf(each)] as const);
        return <Choice label={label} options={options} value={String(value ?? names[0])} onChange={set} />;
      }
      case "ticks":
        return (
          <Ticks
            label={label}
            names={schema.items?.enum ?? []}
            ticked={(value ?? []) as string[]}
            onChange={set}
          />
        );
      default:
        return <TextField label={label} value={String(value ?? "")} complaint={complaint} onInput={set} />;
    }
  }
}

interface TicksProps {
  readonly label: string;
  readonly names: readonly (string | null)[];
  readonly ticked: readonly string[];
  readonly onChange: (ticked: readonly string[]) => void;
}

function Ticks({ label, names, ticked, onChange }: TicksProps): JSX.Element {
  return (
    <fieldset>
      <legend>{label}</legend>
      {names.map((name) => (
        <label key={name} class="check">
          <input
            type="checkbox"
            checked={ticked.includes(name!)}
            onChange={({ currentTarget }) =>
              onChange(currentTarget.checked ? [...ticked, name!] : ticked.filter((each) => each !== name))
            }
          />
          {wordsOf(name!)}
        </label>
      ))}
    </fieldset>
  );
}

async function send(request: ContractRequest): Promise<void> {
  const path = pathOf(request);
  const given = readFields(request);
  if (given === undefined || isSending.peek()) return;
  const fields = request.option === undefined ? given : { ...given, [request.option]: true };
  isSending.value = true;
  const general = client.peek() as unknown as LockstepClient<Api>;
  try {
    const reply = await (request.kind === "command"
      ? general.command(path, fields)
      : general.query(path, fields));
    answered.value = { path, reply: reply as Fields, refusal: "" };
  } catch (error) {
    answered.value = { path, reply: undefined, refusal: (error as LockstepError).message };
  } finally {
    isSending.value = false;
  }
}

/** @returns undefined after a mistake, which is shown at its field */
function readFields(request: ContractRequest): object | undefined {
  const { properties = {}, required = [] } = request.schema;
  const found: Record<string, string> = {};
  const fields: Record<string, unknown> = {};
  for (const [name, schema] of Object.entries(properties)) {
    const id = `${pathOf(request)} ${name}`;
    try {
      const first = formOf(schema) === "choice" ? (schema.enum?.[0] ?? "") : "";
      const value = valueOf(schema, typed.peek()[id] ?? first, required.includes(name));
      if (value !== undefined) fields[name] = value;
    } catch (error) {
      found[id] = `${wordsOf(schema.title ?? name)} ${(error as Error).message}.`;
    }
  }
  complaints.value = found;
  return Object.keys(found).length === 0 ? fields : undefined;
}
