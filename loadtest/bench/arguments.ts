import { InvalidArgumentError } from "commander";

/** Parsers of option values, in commander's form. */
export function integer(least: number, most: number): (text: string) => number {
  return (text) => {
    const value = Number(text);
    if (!/^\d+$/.test(text) || value < least || value > most) {
      throw new InvalidArgumentError(`it takes an integer from ${least} to ${most}`);
    }
    return value;
  };
}

/** Parses seconds, which may have a fraction. */
export function seconds(text: string): number {
  const value = Number(text);
  if (text.trim() === "" || !(value > 0 && value <= 86_400)) {
    throw new InvalidArgumentError("it takes seconds, more than 0 and at most a day");
  }
  return value;
}

/** Parses minutes, which may have a fraction. */
export function minutes(text: string): number {
  const value = Number(text);
  if (!(value > 0 && value <= 120)) {
    throw new InvalidArgumentError("it takes minutes, more than 0 and at most 120");
  }
  return value;
}

/** Collects the values of an option that may be given several times. */
export function collect(value: string, previous: readonly string[]): readonly string[] {
  return [...previous, value];
}

/** Parses one or more integers, given one after the other; they replace the default. */
export function integers(least: number, most: number): (text: string, previous: unknown) => number[] {
  const one = integer(least, most);
  let given: number[] | undefined;
  return (text) => (given = [...(given ?? []), one(text)]);
}
