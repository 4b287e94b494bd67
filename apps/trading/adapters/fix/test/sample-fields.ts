import type { Field } from "../codec/message.ts";
import { knownFields, type Shape } from "../dictionary/shapes.ts";

const SAMPLES: Readonly<Record<string, string>> = {
  BOOLEAN: "N",
  DATA: "\x01",
  UTCTIMESTAMP: "20300101-10:00:00",
  UTCTIMEONLY: "10:00:00",
  UTCDATEONLY: "20300101",
  LOCALMKTDATE: "20300101",
};

/** Gives each field of a shape a value, and each group one entry. */
export function filled(shape: Shape, isWanted: (tag: number) => boolean = () => true): Field[] {
  return [...shape.tags].filter(isWanted).flatMap((tag): Field[] => {
    const { type, values } = knownFields[tag]!;
    const group = shape.groups.get(tag);
    return group === undefined
      ? [[tag, [...(values ?? [])][0] ?? SAMPLES[type] ?? "1"]]
      : [[tag, "1"], ...filled(group)];
  });
}
