import type { FieldDefinition } from "@lockstep/domain/contract/contract";
import { kebab } from "@lockstep/domain/contract/wire/schema/names";
import type { RequestEntry } from "@lockstep/gateway/catalog";
import type { Fields } from "@lockstep/gateway/http/field-forms";
import { embeddedRejectionsOf } from "@lockstep/domain/contract/errors/embedded-rejections";
import { readableFieldsOf } from "./readable-fields.ts";
import { NO_SCOPE, type Scope, type TextIds, type Unit } from "./unit.ts";

/** @param scopes one for each unit, in their order */
type CompiledWriter = (reply: Fields, scopes: readonly Scope[], isTable: boolean) => Fields;

/** Adds the readable fields to the replies of one kind of request: `remaining: "0.05"` after `remainingLots: 5`. */
export class ReplyWriter {
  readonly #writersByReplyName = new Map<unknown, CompiledWriter>();

  constructor(
    private readonly entry: RequestEntry,
    private readonly units: readonly Unit[],
    private readonly textIds: TextIds | undefined,
  ) {}

  write(reply: Fields, scopes: readonly Scope[], isTable: boolean): Fields {
    const name = reply["reply"]; // Only if the request has several replies.
    const written = (this.#writersByReplyName.get(name) ?? this.#compile(name))(reply, scopes, isTable);
    return name === undefined ? written : { reply: name, ...written };
  }

  withTextIds(reply: Fields, request: Fields): Fields {
    return this.textIds?.write(reply, request) ?? reply;
  }

  #compile(name: unknown): CompiledWriter {
    const { replies } = this.entry;
    const message = replies.find((each) => kebab(each.name) === name) ?? replies[0];
    const writer = compileWriter(message.definition.fields, this.units);
    this.#writersByReplyName.set(name, writer);
    return writer;
  }
}

/**
 * Compiles the writer of a message or group. As in `messageJson`, a statement for each field gives all rows one shape:
 *
 *     value = reply["remainingLots"];
 *     if (value !== undefined) {
 *       json["remainingLots"] = value;
 *       text = exact?.["remainingLots"] ?? c3.write(value, scopes[0], isTable);
 *       if (text !== undefined) json["remaining"] = text;
 *     }
 */
function compileWriter(
  fields: Readonly<Record<string, FieldDefinition>>,
  units: readonly Unit[],
): CompiledWriter {
  const constants: unknown[] = [];
  const constant = (value: unknown): string => `c${constants.push(value) - 1}`;
  const member = (name: string): string => `[${JSON.stringify(name)}]`;
  const readableFields = readableFieldsOf(fields, units);
  const rejections = embeddedRejectionsOf(fields);

  // An object with a `marketId` or `assetId` of its own is written in that instrument's scale.
  const selectInstruments = units.map((unit, at) => {
    const id = `${unit.name}Id`;
    const select =
      id in fields ? `scopes = ${constant(withInstrument)}(scopes, ${at}, reply${member(id)});` : "";
    if (unit.exactTextsOf === undefined) return select;
    return `${select} value = scopes[${at}].thing && ${constant(unit)}.exactTextsOf(reply, scopes[${at}].thing);
      if (value) exact = { ...exact, ...value };`;
  });

  const writeField = (name: string, definition: FieldDefinition): string => {
    if (definition.kind === "group") {
      const writeRow = constant(compileWriter(definition.fields, units));
      return `json${member(name)} = value.map((row) => ${writeRow}(row, scopes, isTable));`;
    }
    const texts = readableFields
      .filter(({ field }) => field === name)
      .map((readable) => {
        const { unit } = readable;
        const scope = unit === undefined ? constant(NO_SCOPE) : `scopes[${units.indexOf(unit)}]`;
        return `text = exact?.${member(name)} ?? ${constant(readable)}.write(value, ${scope}, isTable);
          if (text !== undefined) json${member(readable.name)} = text;`;
      });
    const problems = rejections
      .filter(({ field }) => field === name)
      .map((rejection) => member(rejection.member))
      .map((problem) => `if (reply${problem} !== undefined) json${problem} = reply${problem};`);
    return [`json${member(name)} = value;`, ...texts, ...problems].join(" ");
  };
  const writeFields = Object.entries(fields).map(
    ([name, definition]) =>
      `value = reply${member(name)}; if (value !== undefined) { ${writeField(name, definition)} }`,
  );

  const body = `const json = {}; let value, text, exact; ${[...selectInstruments, ...writeFields].join("\n")} return json;`;
  const names = constants.map((_, at) => `c${at}`);
  // oxlint-disable-next-line typescript/no-implied-eval -- The text has only numbers and quoted names of the contract.
  const make = new Function(...names, `return (reply, scopes, isTable) => { ${body} };`);
  return make(...constants) as CompiledWriter;
}

/** Returns the scopes in which one unit has the instrument with that id. */
function withInstrument(
  scopes: readonly Scope[],
  unitIndex: number,
  id: number | undefined,
): readonly Scope[] {
  const { list, thing: instrument } = scopes[unitIndex];
  const isSame = id === undefined || (instrument !== undefined && list.idOf(instrument) === id);
  return isSame ? scopes : scopes.with(unitIndex, { list, thing: list.withId(id) });
}
