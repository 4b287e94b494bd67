// What the rules need of earlier versions, beside the subclasses and members of `Office`. They reach it as `office.legacy`.
export { GuessingJournal } from "../../bank/legacy/duplicate-reference.ts";
export { takeOverOpenWork } from "./activations.ts";
export { forgetGuest, nameGuest, sendTicketsToContacts } from "./before-orders.ts";
export { depositsPart } from "./stored-deposits.ts";
export { expectedPart, transferParts } from "./transfer-book.ts";
