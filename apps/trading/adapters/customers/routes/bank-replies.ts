// `UploadedStatement` and `PaymentFile` in OpenAPI.
import { listOf, objectOf, type RouteReply, valueOf } from "@lockstep/gateway/documentation/route-replies";

const TEXTS = { type: "array", items: { type: "string" } };

export const UPLOADED_STATEMENT: RouteReply = (catalog) => {
  const fieldsOf = (command: string): Readonly<Record<string, unknown>> =>
    catalog.request("command", `customers.${command}`).schema["properties"] as Record<string, unknown>;
  const booking = valueOf(
    "string",
    "what the entry was booked as; `held` for a possible duplicate. A preview has only that and `known`",
  );
  const table = objectOf({
    layoutId: valueOf("string", "fingerprint of the column names"),
    names: TEXTS,
    rows: listOf(TEXTS, "the first rows"),
    detected: {
      type: "object",
      additionalProperties: { type: "integer" },
      description: "column of each role, from 0",
    },
    corrections: { type: "object", description: "the `mapping` of the request" },
  });
  return objectOf(
    {
      entries: listOf(objectOf({}, { ...fieldsOf("book-statement-entry"), booking }), "the payments"),
      balances: listOf(objectOf({}, fieldsOf("report-balance")), "the closing balances"),
      skipped: {
        type: "object",
        additionalProperties: { type: "integer" },
        description: "numbers of the other rows, by their reason",
      },
    },
    { problem: valueOf("string", "in a preview, the reason why the file cannot be booked"), table },
  );
};

export const PAYMENT_FILE: RouteReply = objectOf({
  name: valueOf("string", "name of the file"),
  xml: valueOf("string", "its content"),
  leftOut: listOf(
    objectOf({ withdrawalId: valueOf("string", "the withdrawal"), problem: valueOf("string", "the reason") }),
    "withdrawals that are not in the file, because a bank would refuse their payees",
  ),
});
