import type { CustomFieldsField, MessageDefinition, RejectionDefinition } from "../../contract.ts";
import { ascii, bool, group, i53, since, type Since, utf8 } from "../../fields.ts";

// Parts of a product's contract for custom fields.

/** Longest JSON of the custom fields of one order or purchase. */
export const CUSTOM_FIELDS_BYTES_MAX = 1_024;
export const CUSTOM_FIELD_NAME_MAX = 40;
export const CUSTOM_FIELD_LABEL_BYTES_MAX = 400;
export const CUSTOM_FIELD_CHOICES_MAX = 254;

/** Field `customFields` of a message. @param version of the contract that adds it */
export function customFields(version: number, doc: string): Since<CustomFieldsField> {
  return since(version, { kind: "utf8", bytesMax: CUSTOM_FIELDS_BYTES_MAX, doc, format: "customFields" });
}

const name = ascii(CUSTOM_FIELD_NAME_MAX, "member of customFields");
const type = ascii(8, "integer, flag, text, ascii or choice");
const isRequired = bool("true if a request without the field is rejected");
const min = i53("smallest integer");
const max = i53("largest integer, or the length of a text in bytes");
const choices = group(CUSTOM_FIELD_CHOICES_MAX, "values of a choice", { value: utf8(200, "value in JSON") });
const label = utf8(CUSTOM_FIELD_LABEL_BYTES_MAX, "label in forms");
const fields = group(1_000, "fields in the order of their declaration", {
  name,
  type,
  isRequired,
  min,
  max,
  choices,
  label,
});

/** Reply that lists the active custom fields, for forms: `{ id, since, ...customFieldList }`. `CustomFields.list` fills it. */
export const customFieldList = {
  doc: "Custom fields that the active extensions declare.",
  fields: { fields },
} as const satisfies Omit<MessageDefinition, "id">;

/** Rejection of an undeclared field: `{ code, ...undeclaredCustomField }`. */
export const undeclaredCustomField: Omit<RejectionDefinition, "code"> = {
  doc: "The custom fields must be an object with only the fields that active extensions declare[; check field {value}].",
};
