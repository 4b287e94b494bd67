/** What an invoice waits for: money that is due, and the statement of money that a clerk has recorded by hand. */
export interface Awaited {
  readonly due: number;
  readonly expected: number;
}

/**
 * Explains the amount of a transfer by the invoices that it names. Recorded money comes first, so that it is never booked twice.
 *
 * @returns the part of each invoice; undefined if a clerk has to decide
 */
export function matchAmount(amount: number, invoices: readonly Awaited[]): readonly Awaited[] | undefined {
  const readings = [
    invoices.map(({ expected }) => ({ expected, due: 0 })),
    invoices.map(({ due }) => ({ expected: 0, due })),
    invoices,
    // What clerks have recorded may be several transfers.
    invoices
      .map(({ expected }) => ({ expected: Math.min(expected, amount), due: 0 }))
      .filter(() => invoices.length === 1 && invoices[0]!.due === 0),
  ];
  return readings.find((parts) => {
    const amounts = parts.map(({ expected, due }) => expected + due);
    return amounts.length > 0 && !amounts.includes(0) && amounts.reduce((sum, each) => sum + each) === amount;
  });
}
