import type { AnyModel } from "../checkers/history-check.ts";
import { type DeterministicModel, toSequential } from "../checkers/linearizability/sequential-model.ts";
import type { AskedMessage, Historian, Part } from "../simulator/history/historian.ts";
import { REGISTER_SCHEMA_ID, readRegisterMessage } from "../simulator/workloads/register.ts";

interface RegisterInput {
  readonly kind: "write" | "compareAndSet" | "read" | "writeLater";
  readonly value: number;
  /** Expected value; for a later write, its delay. */
  readonly expected: number;
  /** Cluster time at its position. */
  readonly nowUs: number;
}

interface RegisterState {
  readonly value: number;
  /** Scheduled write, which another write cancels. */
  readonly later: { readonly atUs: number; readonly value: number } | undefined;
}

/** Previous value of the register. */
interface RegisterOutput {
  readonly before: number;
  readonly isSet: boolean;
}

const KINDS = ["write", "compareAndSet", "read", "writeLater"] as const;

/** Models one key of the register service. Its replies contain more than a register's, which reveals more mistakes. */
const model: DeterministicModel<RegisterState, RegisterInput, RegisterOutput> = {
  initial: { value: 0, later: undefined },
  apply(state, { kind, value, expected, nowUs }) {
    // A write that is due has been applied before the command.
    const isDue = state.later !== undefined && state.later.atUs <= nowUs;
    const { value: before, later } = isDue ? { value: state.later.value, later: undefined } : state;
    const isSet = kind === "write" || (kind === "compareAndSet" && before === expected);
    const output = { before, isSet };
    if (isSet) return { state: { value, later: undefined }, output };
    if (kind !== "writeLater") return { state: { value: before, later }, output };
    return { state: { value: before, later: { atUs: nowUs + Math.max(1, expected), value } }, output };
  },
  isSame: (expected, actual) => expected.before === actual.before && expected.isSet === actual.isSet,
  identify: ({ value, later }) => `${value} ${later?.atUs} ${later?.value}`,
};

/** Converts the register's messages into operations on its keys. */
export class RegisterHistorian implements Historian {
  modelOf(): AnyModel {
    return toSequential(model) as AnyModel;
  }

  partsOf({ message, nowUs }: AskedMessage, reply: Uint8Array): Part[] {
    const asked = readRegisterMessage(message);
    const answer = readRegisterMessage(reply);
    if (asked.schemaId !== REGISTER_SCHEMA_ID || answer.schemaId !== REGISTER_SCHEMA_ID) return [];
    const [key, value, expected] = asked.numbers;
    const [before, wasSet] = answer.numbers;
    const input: RegisterInput = { kind: KINDS[asked.templateId - 1]!, value, expected, nowUs };
    return [{ object: `key ${key}`, input, output: { before, isSet: wasSet === 1 } }];
  }
}
