/** Names of members that flyweights have. A foreign field with such a name gets a suffix. */
export const reservedNames: readonly string[] = [
  "add", "absent", "begin", "blockLength", "claim", "constructor", "count", "headerOffset", "index", "limit",
  "message", "next", "nextOffset", "offset", "output", "parent", "publish", "reply", "root", "set", "stage",
  "template", "templateId", "toObject", "validate", "version", "view", "wrap",
]; // prettier-ignore

/** Names that generated modules import or that the language defines. No message or type may have them. */
export const reservedTypeNames: readonly string[] = [
  "Array", "ArrayBuffer", "CallOutcome", "Caller", "ClientChannel", "Context", "ContractError", "DataView", "Handled", "Lifecycle", "Math",
  "MessageBuffer", "MessageCodec", "Number", "OutcomeUnknown", "Output", "Promise", "RejectionCode", "Service", "StateReader",
  "StateWriter", "Tagged", "Uint8Array",
]; // prettier-ignore
