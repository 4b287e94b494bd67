import { parsedObject } from "@lockstep/domain/contract/values/custom-values";

// Tests write and read `customFields` as an object, as JSON has it. The codecs have it as text.

export function withCustomText(fields: object): object {
  const { customFields } = fields as { readonly customFields?: unknown };
  return typeof customFields === "object"
    ? { ...fields, customFields: JSON.stringify(customFields) }
    : fields;
}

export function withCustomObjects(fields: object): object {
  const entries = Object.entries(fields).flatMap(([name, value]: [string, unknown]): [string, unknown][] => {
    if (Array.isArray(value)) {
      return [
        [
          name,
          value.map((entry: unknown) => (typeof entry === "object" ? withCustomObjects(entry!) : entry)),
        ],
      ];
    }
    if (name !== "customFields" || typeof value !== "string") return [[name, value]];
    return value === "" ? [] : [[name, parsedObject(value) ?? value]];
  });
  return Object.fromEntries(entries);
}
