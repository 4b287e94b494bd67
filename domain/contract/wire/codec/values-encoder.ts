import type { Output } from "../../context.ts";
import { utf8Length, writeUtf8 } from "../../values/text.ts";
import { fallbackOf } from "./decoder.ts";
import { copyEmpty, emptyMessage } from "./empty-message.ts";
import { byVersion } from "./encoder.ts";
import { firstVersion, unicodeSince } from "./shape.ts";
import { needsUnicode } from "./oldest-version.ts";
import { type Scalar, scalarOf } from "./scalar.ts";
import { isArray, mayLack, type Shape } from "./shape.ts";

/** Writes a message from the values of its fields, in their order; undefined for an absent one. */
export type ValuesEncoder = (values: readonly unknown[], output: Output) => void;

/**
 * Makes the encoder of a message whose fields all have a fixed offset, as most commands do. It takes checked
 * values without an object around them. Like other codecs, it writes the oldest version that can express
 * them.
 *
 * @returns undefined for a message with groups, data or lists; one text at the end is allowed
 */
export function valuesEncoder(shape: Shape): ValuesEncoder | undefined {
  const [last] = shape.parts;
  const tail = shape.parts.length === 1 && last.kind === "data" && last.text === "utf8" ? last : undefined;
  if ((last !== undefined && tail === undefined) || shape.fields.some(isArray)) return undefined;
  const first = firstVersion(shape);
  const empty = byVersion((version) => emptyMessage(shape, version));
  const fields = shape.fields.map((field) => {
    if (field.type.kind === "composite") {
      throw new Error(
        `${shape.path}.${field.name} has a composite type, which this codec does not support; declare its members as separate fields`,
      );
    }
    const { write, nullValue }: Scalar = scalarOf(field.type, shape.schema.byteOrder);
    return {
      at: shape.origin + field.offset,
      since: Math.max(first, field.since),
      /** Value that readers of an older message see. */
      absent: mayLack(field) ? undefined : fallbackOf(field, nullValue),
      write,
    };
  });
  const texts = shape.fields.flatMap((field, at) => {
    const since = unicodeSince(field);
    return since > first ? [{ at, since }] : [];
  });
  return (values, output) => {
    const text = tail === undefined ? "" : ((values[fields.length] ?? "") as string);
    let version = text === "" ? first : Math.max(first, tail!.since);
    for (const { at, since } of texts) if (since > version && needsUnicode(values[at])) version = since;
    for (let i = 0; i < fields.length; i++) {
      if (fields[i].since > version && values[i] !== fields[i].absent) version = fields[i].since;
    }
    const bytes = empty(version);
    const begin = output.claim(bytes.length);
    const textBytes = text === "" ? 0 : utf8Length(text);
    if (textBytes > 0) output.extend(textBytes);
    const { view } = output;
    copyEmpty(view, begin, bytes);
    if (textBytes > 0) {
      tail!.length.set(view, begin + bytes.length - tail!.headerSize, textBytes);
      writeUtf8(view, begin + bytes.length, text);
    }
    for (let i = 0; i < fields.length; i++) {
      const { at, since, write } = fields[i];
      const value = values[i] as Parameters<typeof write>[2] | undefined;
      if (value !== undefined && since <= version) write(view, begin + at, value);
    }
  };
}
