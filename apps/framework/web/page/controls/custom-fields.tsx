import { type Signal, signal } from "@preact/signals";
import type { JSX } from "preact";
import { Choice } from "./choice.tsx";
import { TextField } from "./text-field.tsx";

/** Field that an extension declares, as a product's query lists it. */
export interface ListedField {
  readonly name: string;
  readonly label: string;
  readonly type: string;
  readonly isRequired: boolean;
  readonly choices: readonly { readonly value: string }[];
}

type Value = string | number | boolean;

/** Custom fields of a form, with the texts as typed. */
export class CustomFieldsDraft {
  readonly fields: Signal<readonly ListedField[]> = signal([]);
  readonly texts: Signal<Readonly<Record<string, string>>> = signal({});

  /** Member of a request; none if nothing is filled in. The service explains a wrong or missing value. */
  get request(): { readonly customFields?: Readonly<Record<string, Value>> } {
    const texts = this.texts.peek();
    const entries = this.fields.peek().flatMap(({ name, type }): [string, Value][] => {
      const text = texts[name]?.trim() ?? "";
      if (text === "") return [];
      if (type === "flag") return [[name, text === "true"]];
      return [[name, type === "integer" && /^-?\d+$/.test(text) ? Number(text) : text]];
    });
    return entries.length === 0 ? {} : { customFields: Object.fromEntries(entries) };
  }
}

const FLAG = [
  ["true", "yes"],
  ["false", "no"],
] as const;

/** One input for each custom field. */
export function CustomFieldInputs({ draft }: { readonly draft: CustomFieldsDraft }): JSX.Element {
  const inputs = draft.fields.value.map(({ name, label, type, isRequired, choices }) => {
    const value = draft.texts.value[name] ?? "";
    const write = (text: string): void => void (draft.texts.value = { ...draft.texts.peek(), [name]: text });
    const empty = isRequired ? "required" : "optional";
    if (type !== "flag" && type !== "choice") {
      const inputMode = type === "integer" ? "decimal" : "text";
      return (
        <TextField
          key={name}
          label={label}
          inputMode={inputMode}
          placeholder={empty}
          value={value}
          onInput={write}
        />
      );
    }
    const options =
      type === "flag" ? FLAG : choices.map((choice) => [choice.value, inWords(choice.value)] as const);
    return (
      <Choice key={name} label={label} options={[["", empty], ...options]} value={value} onChange={write} />
    );
  });
  return <>{inputs}</>;
}

const inWords = (name: string): string => name.replaceAll(/[A-Z]/g, (letter) => ` ${letter.toLowerCase()}`);
