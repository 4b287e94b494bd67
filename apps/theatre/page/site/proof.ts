/** Attempts between two breaks, in which the browser stays responsive. */
const ATTEMPTS = 20_000;

/** Solves the task of a form that only people should send, and sends the form. */
export async function solveProof(form: HTMLFormElement): Promise<void> {
  const { challenge, bits } = form.dataset as Record<string, string>;
  const solution = await findSolution(challenge!, Number(bits));
  (form.elements.namedItem("proof") as HTMLInputElement).value = solution;
  form.requestSubmit();
}

/** Finds a solution as `solutionOf` does, and leaves the browser time for other work. */
export async function findSolution(challenge: string, bits: number): Promise<string> {
  for (let from = 0; ; from += ATTEMPTS) {
    const solution = solutionOf(challenge, bits, from, from + ATTEMPTS);
    if (solution !== undefined) return solution;
    await new Promise((resolve) => setTimeout(resolve));
  }
}

/**
 * Finds a text that begins with the challenge, and whose SHA-256 begins with a number of zero bits.
 *
 * @returns undefined if none of the attempts succeeds
 */
export function solutionOf(challenge: string, bits: number, from: number, to: number): string | undefined {
  for (let attempt = from; attempt < to; attempt++) {
    const text = `${challenge}.${attempt}`;
    if (firstWordOfHash(text) >>> (32 - bits) === 0) return text;
  }
  return undefined;
}

/** Fractional bits of the roots of the first primes, from which SHA-256 (FIPS 180-4) takes its constants. */
const rootsOf = (exponent: number, count: number): Int32Array => {
  const roots = new Int32Array(count);
  for (let [number, found] = [2, 0]; found < count; number++) {
    let divisor = 2;
    while (number % divisor !== 0) divisor++;
    if (divisor === number) roots[found++] = (number ** exponent % 1) * 2 ** 32;
  }
  return roots;
};
const INITIAL = rootsOf(1 / 2, 8);
const ROUNDS = rootsOf(1 / 3, 64);
const words = new Int32Array(64);

const turned = (word: number, by: number): number => (word >>> by) | (word << (32 - by));

/**
 * Returns the first 32 bits of a SHA-256. The browser's own function is asynchronous, which takes longer than the hash,
 * and is missing over plain HTTP.
 *
 * @param text in ASCII
 */
export function firstWordOfHash(text: string): number {
  const hash = Int32Array.from(INITIAL);
  const blocks = Math.ceil((text.length + 9) / 64);
  for (let block = 0; block < blocks; block++) {
    words.fill(0);
    for (let at = 0; at < 64; at++) {
      const index = block * 64 + at;
      const byte = index < text.length ? text.charCodeAt(index) : index === text.length ? 0x80 : 0;
      words[at >> 2] |= byte << (24 - 8 * (at & 3));
    }
    if (block === blocks - 1) words[15] = text.length * 8;
    for (let at = 16; at < 64; at++) {
      const early = words[at - 15];
      const late = words[at - 2];
      const mixedEarly = turned(early, 7) ^ turned(early, 18) ^ (early >>> 3);
      const mixedLate = turned(late, 17) ^ turned(late, 19) ^ (late >>> 10);
      words[at] = words[at - 16] + mixedEarly + words[at - 7] + mixedLate;
    }
    let [a, b, c, d, e, f, g, h] = hash;
    for (let at = 0; at < 64; at++) {
      const choice = (e & f) ^ (~e & g);
      const first =
        (h + (turned(e, 6) ^ turned(e, 11) ^ turned(e, 25)) + choice + ROUNDS[at] + words[at]) | 0;
      const majority = (a & b) ^ (a & c) ^ (b & c);
      const second = ((turned(a, 2) ^ turned(a, 13) ^ turned(a, 22)) + majority) | 0;
      h = g;
      g = f;
      f = e;
      e = (d + first) | 0;
      d = c;
      c = b;
      b = a;
      a = (first + second) | 0;
    }
    [a, b, c, d, e, f, g, h].forEach((word, at) => (hash[at] += word));
  }
  return hash[0] >>> 0;
}
