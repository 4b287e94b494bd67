import { getHeapStatistics } from "node:v8";
import { checksum } from "@lockstep/cluster/checksum";
import { Random } from "../drawing/random.ts";
import { mutate } from "./mutation.ts";
import { ACCEPTED, type Target } from "./target.ts";

/** An input that broke a rule of all decoders. */
export interface Finding {
  readonly target: string;
  readonly seed: number;
  /** Number of the input; with target and seed, it determines the bytes. */
  readonly input: number;
  readonly bytes: Uint8Array;
  readonly problem: string;
}

/** Result of a target's inputs. */
export interface TargetResult {
  readonly name: string;
  readonly inputs: number;
  readonly bytes: number;
  readonly seconds: number;
  readonly accepted: number;
  /** Number of refusals by code. */
  readonly refused: ReadonlyMap<string, number>;
  /** The most memory that a single input made the process allocate, by the heap's own figures. */
  readonly claimedBytesMax: number;
  readonly findings: readonly Finding[];
}

export interface FuzzOptions {
  readonly seed: number;
  readonly inputs: number;
  /** Number of the first input. */
  readonly from?: number;
  /** Stops before `inputs` after this time. */
  readonly secondsMax?: number;
  /** Longest time for one input; default: unlimited, because time must not decide a test. */
  readonly decodeMsMax?: number;
}

/** Greatest number of printed failures. */
const FINDINGS_MAX = 5;

/** Feeds a target with mutated inputs. The first ones are valid, and the target must accept them. */
export async function fuzz(target: Target, options: FuzzOptions): Promise<TargetResult> {
  const { seed, inputs, from = 0, secondsMax = Infinity, decodeMsMax = Infinity } = options;
  const refused = new Map<string, number>();
  const findings: Finding[] = [];
  const seen = new Set<string>();
  let [accepted, bytes, claimedBytesMax, at] = [0, 0, 0, from];
  const startedMs = performance.now();
  for (; at < from + inputs && findings.length < FINDINGS_MAX; at++) {
    if (performance.now() - startedMs > secondsMax * 1_000) break;
    const input = inputOf(target, seed, at);
    bytes += input.byteLength;
    const { verdict, problem, claimedBytes } = await judge(
      target,
      input,
      at < target.corpus.length,
      decodeMsMax,
    );
    claimedBytesMax = Math.max(claimedBytesMax, claimedBytes);
    if (verdict === ACCEPTED) accepted++;
    else if (verdict !== undefined) refused.set(verdict, (refused.get(verdict) ?? 0) + 1);
    if (problem === undefined || seen.has(keyOf(problem))) continue;
    seen.add(keyOf(problem));
    findings.push({ target: target.name, seed, input: at, bytes: input, problem });
  }
  const seconds = (performance.now() - startedMs) / 1_000;
  return {
    name: target.name,
    inputs: at - from,
    bytes,
    seconds,
    accepted,
    refused,
    claimedBytesMax,
    findings,
  };
}

/** Returns the input with a number: a valid one, or a mutation that depends only on seed, target and number. */
export function inputOf(target: Target, seed: number, at: number): Uint8Array {
  const valid = target.corpus[at];
  if (valid !== undefined) return new Uint8Array(valid);
  const random = new Random(seed, (checksum(new TextEncoder().encode(target.name)) + at) >>> 0);
  const input = mutate(target.corpus, random, target.words);
  if (target.mend !== undefined && random.chance(0.6)) target.mend(input);
  return input;
}

interface Judgement {
  readonly verdict: string | undefined;
  readonly problem: string | undefined;
  readonly claimedBytes: number;
}

async function judge(
  target: Target,
  input: Uint8Array,
  isValid: boolean,
  decodeMsMax: number,
): Promise<Judgement> {
  const before = input.slice();
  const claimedBefore = claimed();
  const startedMs = performance.now();
  const first = await decode(target, input);
  const tookMs = performance.now() - startedMs;
  const claimedBytes = Math.max(0, claimed() - claimedBefore);
  const limit = target.claimMax?.(input.byteLength) ?? claimMax(input.byteLength);
  let { problem } = first;
  if (problem === undefined && tookMs > decodeMsMax) problem = `it took ${Math.round(tookMs)} ms`;
  if (problem === undefined && claimedBytes > limit) {
    problem = `${input.byteLength} bytes made it claim ${claimedBytes}, more than ${limit}`;
  }
  if (problem === undefined && isValid && first.verdict !== ACCEPTED) {
    problem = `a valid input is refused: ${first.verdict}`;
  }
  if (problem === undefined) {
    const second = await decode(target, before);
    if (second.verdict !== first.verdict) {
      problem = `${first.verdict} at first, ${second.verdict ?? second.problem} the second time`;
    }
  }
  return { verdict: first.verdict, problem, claimedBytes };
}

async function decode(
  target: Target,
  input: Uint8Array,
): Promise<{ verdict: string | undefined; problem: string | undefined }> {
  try {
    const result = target.decode(input);
    return { verdict: typeof result === "string" ? result : await result, problem: undefined };
  } catch (error) {
    const verdict = codeOf(error);
    if (verdict !== undefined) return { verdict, problem: undefined };
    return {
      verdict: undefined,
      problem: error instanceof Error ? (error.stack ?? error.message) : String(error),
    };
  }
}

function claimed(): number {
  const { used_heap_size, external_memory } = getHeapStatistics();
  return used_heap_size + external_memory;
}

/** Returns the text and place of a problem without its numbers, to recognize repetitions. */
function keyOf(problem: string): string {
  return problem
    .split("\n")
    .slice(0, 3)
    .join("\n")
    .replaceAll(/(?<![:\d])\d+(?!:)/g, "N");
}

/**
 * Returns the code of an error that a decoder may throw. Errors of the language or the runtime show a missing check of
 * a limit; an AssertionError shows that foreign bytes were trusted.
 */
function codeOf(error: unknown): string | undefined {
  if (!(error instanceof Error)) return undefined;
  const isOfTheLanguage =
    error instanceof RangeError ||
    error instanceof TypeError ||
    error instanceof SyntaxError ||
    error instanceof ReferenceError;
  if (isOfTheLanguage || error.name === "AssertionError") return undefined;
  const { code } = error as { code?: unknown };
  return typeof code === "string" && !code.startsWith("ERR_") ? code : undefined;
}

/**
 * Memory that an input may make the process allocate: proportional to its size, plus a constant for buffers and
 * variations of the heap.
 */
function claimMax(inputBytes: number): number {
  return 4_194_304 + inputBytes * 512;
}
