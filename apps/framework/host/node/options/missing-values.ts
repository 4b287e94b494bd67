import { type Command, InvalidArgumentError } from "commander";

/**
 * Refuses an option whose value is missing because a variable in the command line is empty: `--data $DIR --no-demo`
 * would name a directory `--no-demo`, and `--host "$HOST"` would listen on all addresses.
 */
export function refuseMissingValues(program: Command): void {
  for (const option of program.options.filter(({ required }) => required)) {
    const { parseArg } = option;
    option.argParser((value: string, before: unknown) => {
      if (value.trim() === "" || /^--[a-z]/.test(value)) {
        throw new InvalidArgumentError("is a variable in the command line not set?");
      }
      return parseArg === undefined ? value : parseArg(value, before);
    });
  }
  for (const command of program.commands) refuseMissingValues(command);
}
