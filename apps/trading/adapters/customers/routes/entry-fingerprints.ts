import type { StatementLine } from "@lockstep/host/features/bank/bank-entry";
import { asReleased } from "@lockstep/host/features/bank/fingerprints/released-line";
import { fingerprint } from "@lockstep/host/features/bank/journal/details";
import { fileOf } from "@lockstep/host/features/bank/journal/rows";
import { accountIn, withdrawalIn } from "../service/references.ts";

type Fingerprints = Record<"contentId" | "occurrence" | "bankId", number>;

/** Makes the function that gives each line of one upload its fingerprints, in the order of the lines. */
export function fingerprinter(
  assetId: number,
): (line: StatementLine, day: string, amount: number) => Fingerprints {
  const counts = new Map<string, number>();
  /** Counts within each file of an archive, because their periods may overlap. */
  const count = (line: StatementLine, content: string): number => {
    const key = `${content} ${fileOf(line)}`;
    return counts.set(key, (counts.get(key) ?? 0) + 1).get(key)!;
  };
  return (line, day, amount) => {
    const { kind, payer, text, purpose = text, bankReference = "" } = asReleased(line);
    const [accountId, withdrawalId] = [accountIn(`${text} | ${payer}`), withdrawalIn(text)];
    const subject =
      accountId === undefined && withdrawalId === undefined
        ? (purpose || text).toLowerCase().replaceAll(/[^\p{L}\p{N}]/gu, "")
        : [accountId, withdrawalId];
    const contentId = fingerprint(assetId, day, amount, subject, kind === "pending");
    return {
      contentId,
      occurrence: count(line, `${contentId}`),
      bankId:
        bankReference === "" ? 0 : fingerprint(bankReference, count(line, `${contentId}/${bankReference}`)),
    };
  };
}
