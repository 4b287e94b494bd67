/**
 * What instrumented code calls as `$probes`. V8's block coverage would not do: it misses an `if` that was never false, an
 * operand of `||` that was never true, and a cap that never applied.
 */
export class Probes {
  constructor(private readonly onOutcome: (outcome: string) => void) {}

  ran(probe: string): void {
    this.onOutcome(outcomeId(probe, 0));
  }

  condition<Value>(probe: string, value: Value): Value {
    this.onOutcome(outcomeId(probe, value ? 1 : 0));
    return value;
  }

  /** Wraps `Math.min` or `Math.max`. A tie counts for no argument. */
  choice(probe: string, choose: typeof Math.min): typeof Math.min {
    return (...values) => {
      const chosen = choose(...values);
      const at = values.indexOf(chosen);
      if (at === values.lastIndexOf(chosen)) this.onOutcome(outcomeId(probe, at));
      return chosen;
    };
  }
}

export function outcomeId(probe: string, outcome: number): string {
  return `${probe} ${outcome}`;
}
