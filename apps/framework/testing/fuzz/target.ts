import type { Ledger } from "@lockstep/domain/accounts/ledger";
import type { Service } from "@lockstep/domain/contract/context";

/** A decoder that receives bytes from outside. */
export interface Target {
  readonly name: string;
  /** Valid inputs from our own encoders, from which mutations are made. */
  readonly corpus: readonly Uint8Array[];
  /**
   * Feeds the decoder. It returns "accepted" or the code of a refusal, or throws a named error (fuzz.ts).
   * The same input gets the same verdict every time.
   */
  decode(input: Uint8Array): string | Promise<string>;
  /** Corrects checksums and lengths in place, so that the decoder reads the bytes behind them. */
  mend?(input: Uint8Array): void;
  /** Words with a meaning in the target's text format. */
  readonly words?: readonly string[];
  /** Releases the resources of the decoder. */
  close?(): Promise<void>;
  /** Most memory that one input may make the process allocate; default `claimMax` of fuzz.ts. */
  claimMax?(inputBytes: number): number;
}

export const ACCEPTED = "accepted";

export type Targets = Readonly<Record<string, () => Target | Promise<Target>>>;

/** A product's part of the fuzzer; its `testing/fuzz/index.ts` exports it as `fuzzing`. */
export interface Fuzzing {
  /** Decoders of its own, by name. */
  readonly targets?: Targets;
  /** Creates its service with limits small enough to load a snapshot for each input. */
  readonly smallService: (ledger: Ledger) => Service;
  /** Channel to which valid WebSocket messages subscribe. */
  readonly channel?: string;
}
