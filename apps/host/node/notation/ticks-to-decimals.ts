import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { embeddedRejectionsOf } from "@lockstep/gateway/requests/embedded-rejections";
import { otherFormsOf } from "./other-forms.ts";
import { NO_SCOPE, type Scope, type Unit } from "./units.ts";

/** Returns a reply's fields, each followed by its other form. @param scopes one for each unit, in their order */
export type ReplyWriter = (reply: Fields, scopes: readonly Scope[], isTable: boolean) => Fields;

/** Compiles the writer of a message or group. As in `messageJson`, a statement for each field gives all rows one shape. */
export function replyWriter(
  fields: Readonly<Record<string, FieldDefinition>>,
  units: readonly Unit[],
): ReplyWriter {
  const constants: unknown[] = [];
  const constant = (value: unknown): string => `c${constants.push(value) - 1}`;
  const member = (name: string): string => `[${JSON.stringify(name)}]`;
  const forms = otherFormsOf(fields, units);
  const rejections = embeddedRejectionsOf(fields);

  const enter = units.map((unit, at) => {
    const id = `${unit.name}Id`;
    const narrow = id in fields ? `scopes = ${constant(narrowed)}(scopes, ${at}, reply${member(id)});` : "";
    if (unit.exactTextsOf === undefined) return narrow;
    return `${narrow} value = scopes[${at}].thing && ${constant(unit)}.exactTextsOf(reply, scopes[${at}].thing);
      if (value) exact = { ...exact, ...value };`;
  });

  const write = (name: string, definition: FieldDefinition): string => {
    if (definition.kind === "group") {
      const writeRow = constant(replyWriter(definition.fields, units));
      return `json${member(name)} = value.map((row) => ${writeRow}(row, scopes, isTable));`;
    }
    const others = forms
      .filter(({ field }) => field === name)
      .map((form) => {
        const scope = form.unit === undefined ? constant(NO_SCOPE) : `scopes[${units.indexOf(form.unit)}]`;
        return `text = exact?.${member(name)} ?? ${constant(form)}.write(value, ${scope}, isTable);
          if (text !== undefined) json${member(form.name)} = text;`;
      });
    const problems = rejections
      .filter(({ field }) => field === name)
      .map((rejection) => member(rejection.member))
      .map((problem) => `if (reply${problem} !== undefined) json${problem} = reply${problem};`);
    return [`json${member(name)} = value;`, ...others, ...problems].join(" ");
  };
  const statements = Object.entries(fields).map(
    ([name, definition]) =>
      `value = reply${member(name)}; if (value !== undefined) { ${write(name, definition)} }`,
  );

  const body = `const json = {}; let value, text, exact; ${[...enter, ...statements].join("\n")} return json;`;
  const names = constants.map((_, at) => `c${at}`);
  // oxlint-disable-next-line typescript/no-implied-eval -- The text has only numbers and quoted names of the contract.
  const make = new Function(...names, `return (reply, scopes, isTable) => { ${body} };`);
  return make(...constants) as ReplyWriter;
}

/** Returns the scopes within an object that may name a thing of its own. */
function narrowed(scopes: readonly Scope[], at: number, id: number | undefined): readonly Scope[] {
  const { list, thing } = scopes[at];
  const isSame = id === undefined || (thing !== undefined && list.idOf(thing) === id);
  return isSame ? scopes : scopes.with(at, { list, thing: list.withId(id) });
}
