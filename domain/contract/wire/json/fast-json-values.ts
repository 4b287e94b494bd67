import type { Contract } from "../../contract.ts";
import { ContractError } from "../../errors/contract-error.ts";
import { camel } from "../schema/names.ts";
import { absentValue, type Member } from "./json.ts";
import { type FastJsonReader, Words } from "./fast-json-reader.ts";

/**
 * Reads the values of a message like `JsonForm.valuesOf`, on the fast path: see `FastJsonReader`.
 *
 * @returns the values, valid until the next call; `undefined` for other JSON, and for an object that `valuesOf` refuses
 */
export type FastValuesReader = (json: FastJsonReader) => readonly unknown[] | undefined;

export function fastValuesReader(contract: Contract, members: readonly Member[]): FastValuesReader {
  const names = new Words(
    members.map(({ name, field, form }, at) => {
      const values = field.kind === "enum" ? Object.entries(contract.enums[field.of].values) : undefined;
      const words = values && new Words(values.map(([word, value]) => [camel(word), value]));
      return [name, { at, form, words, isId: field.kind === "id" }];
    }),
  );
  const values: unknown[] = members.map(() => undefined);

  const readMembers = (json: FastJsonReader): boolean => {
    do {
      const member = json.member(names);
      if (member === undefined || values[member.at] !== undefined) return false;
      const { at, form, words, isId } = member;
      const given = words !== undefined ? json.word(words) : isId ? json.id() : json.scalar();
      if (given === undefined) return false;
      values[at] = words !== undefined ? given : form.fromJson(given);
    } while (json.nextMember());
    return json.endObject();
  };

  return (json) => {
    for (let at = 0; at < values.length; at++) values[at] = undefined;
    try {
      if (!json.beginObject() || !readMembers(json)) return undefined;
    } catch (error) {
      if (error instanceof ContractError) return undefined;
      throw error;
    }
    for (let at = 0; at < members.length; at++) {
      values[at] ??= absentValue(members[at], values);
      if (values[at] === undefined && !members[at].mayBeAbsent) return undefined;
    }
    return values;
  };
}
