/** Rules for the positions of a history; a violation is reported by the rule's name. */
export type PositionRule =
  | "a position holds one command"
  | "terms do not fall"
  | "positions agree with real time"
  | "replies are those of a replay";

export interface PositionViolation {
  readonly rule: PositionRule;
  /** Client, operation and place. */
  readonly detail: string;
}

/** Receives a violation. */
export type Report = (rule: PositionRule, detail: string) => void;
