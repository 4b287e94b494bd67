import type { Numbers } from "../declaration/numbers.ts";

/**
 * Orders and purchases keep the names under which their custom fields were stored, and the product accepts a new name only
 * from its version on. An extension's code has only the present names, so they are translated on the way in and out.
 */
export class CustomFieldRenames {
  /** Present names by former ones. */
  private readonly present: ReadonlyMap<string, string>;

  constructor(private readonly versions: NonNullable<Numbers["customFields"]> = []) {
    const fields = versions.at(-1)?.fields ?? [];
    this.present = new Map(
      fields.flatMap(({ name, formerNames = [] }) => formerNames.map((former) => [former, name])),
    );
  }

  presentName(name: string): string {
    return this.present.get(name) ?? name;
  }

  /** Translates the subject of a hook, or a reply of the product. */
  toExtension(value: object): object {
    return this.present.size === 0 ? value : (renamed(value, this.present) as object);
  }

  /** Translates a request to the product. @param version the extension's active one */
  toProduct(fields: object, version: number): object {
    if (this.present.size === 0) return fields;
    const active = this.versions.findLast(({ since }) => since <= version)?.fields ?? [];
    return renamed(fields, new Map(active.map(({ name }) => [this.presentName(name), name]))) as object;
  }
}

/** Copies a plain value, with other names in every `customFields` within it. */
function renamed(value: unknown, names: ReadonlyMap<string, string>, isCustom = false): unknown {
  if (typeof value !== "object" || value === null) return value;
  if (Array.isArray(value)) return value.map((entry) => renamed(entry, names));
  return Object.fromEntries(
    Object.entries(value).map(([name, member]) =>
      isCustom ? [names.get(name) ?? name, member] : [name, renamed(member, names, name === "customFields")],
    ),
  );
}
