// What the rules need of earlier versions. They reach it through added-legacy.ts.
export { GuessingJournal } from "@lockstep/domain/bank/legacy/duplicate-reference";
export {
  assignBeforeJournal,
  bookBeforeJournal,
  moveFingerprints,
  moveUnassigned,
} from "./before-journal.ts";
export { handOver } from "./hand-over.ts";
export { forgetEndedBatch, keepFile } from "./open-files.ts";
export { chargeOwnDebt, hasOwnBlock, ownDebtsOf, settleOwnDebts } from "./own-standing.ts";
