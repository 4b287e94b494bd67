/**
 * The fast path for JSON. Reads, straight from their bytes, objects whose members are whole numbers from 0 on,
 * booleans, and printable ASCII without escapes. Every method returns `undefined` or false for all other JSON and for
 * malformed text. The caller then leaves the whole text to `parseJson`, which also names faults. Hot path.
 *
 * Without this reader and `valuesEncoder`, a node takes 11 % more CPU time per order of a JSON WebSocket. To measure it, let
 * `readFastCommand` return undefined, and run `npm run loadtest -- against HEAD --loads ws`.
 */
export class FastJsonReader {
  private bytes: Uint8Array = new Uint8Array(0);
  /** Offset of the next byte. A caller sets it back to read a value in another way. */
  at = 0;

  wrap(bytes: Uint8Array): this {
    this.bytes = bytes;
    this.at = 0;
    return this;
  }

  get isAtEnd(): boolean {
    this.skipSpaces();
    return this.at === this.bytes.length;
  }

  beginObject(): boolean {
    return this.take(OPENING_BRACE);
  }

  /** Reads the name of a member, and its colon. */
  member<Meaning>(names: Words<Meaning>): Meaning | undefined {
    const meaning = this.word(names);
    return this.take(COLON) ? meaning : undefined;
  }

  /** Reads the comma before another member. */
  nextMember(): boolean {
    return this.take(COMMA);
  }

  endObject(): boolean {
    return this.take(CLOSING_BRACE);
  }

  /** Reads a string that is one of some words. */
  word<Meaning>(words: Words<Meaning>): Meaning | undefined {
    if (!this.take(QUOTE)) return undefined;
    const word = words.find(this.bytes, this.at);
    if (word === undefined) return undefined;
    this.at += word.codes.length + 1;
    return word.meaning;
  }

  /** Reads a whole number that may stand in quotation marks, as an id does. */
  id(): number | undefined {
    if (!this.take(QUOTE)) return this.digits();
    const id = this.digits();
    return this.takeAdjacent(QUOTE) ? id : undefined;
  }

  scalar(): number | string | boolean | undefined {
    if (this.take(QUOTE)) return this.restOfString();
    const first = this.bytes[this.at];
    if (first === LETTER_T) return this.literal("true") ? true : undefined;
    if (first === LETTER_F) return this.literal("false") ? false : undefined;
    return this.digits();
  }

  /** Reads a safe integer. A point or an exponent after it stays unread, so that the next step fails. */
  private digits(): number | undefined {
    const { bytes, at: begin } = this;
    let end = begin;
    let value = 0;
    for (; end < bytes.length && bytes[end] >= ZERO && bytes[end] <= NINE; end++) {
      value = value * 10 + (bytes[end] - ZERO);
    }
    this.at = end;
    if (end === begin || (bytes[begin] === ZERO && end > begin + 1)) return undefined;
    return value <= Number.MAX_SAFE_INTEGER ? value : undefined;
  }

  private restOfString(): string | undefined {
    const { bytes } = this;
    const end = Math.min(bytes.length, this.at + STRING_LENGTH_MAX);
    let text = "";
    while (this.at < end) {
      const code = bytes[this.at++];
      if (code === QUOTE) return text;
      if (code < SPACE || code > TILDE || code === BACKSLASH) return undefined;
      text += String.fromCharCode(code);
    }
    return undefined;
  }

  private literal(text: string): boolean {
    for (let at = 0; at < text.length; at++) if (!this.takeAdjacent(text.charCodeAt(at))) return false;
    return true;
  }

  private take(code: number): boolean {
    if (this.takeAdjacent(code)) return true;
    this.skipSpaces();
    return this.takeAdjacent(code);
  }

  private takeAdjacent(code: number): boolean {
    if (this.at === this.bytes.length || this.bytes[this.at] !== code) return false;
    this.at++;
    return true;
  }

  private skipSpaces(): void {
    while (this.at < this.bytes.length && this.bytes[this.at] === SPACE) this.at++;
  }
}

interface Word<Meaning> {
  readonly codes: Uint8Array;
  readonly meaning: Meaning;
}

/** Meanings of words that JSON writes without escapes, found by their bytes without making a string. */
export class Words<Meaning> {
  private readonly byFirstCode = Array.from({ length: TILDE + 1 }, (): Word<Meaning>[] => []);

  constructor(words: Iterable<readonly [string, Meaning]>) {
    for (const [word, meaning] of words) {
      if (!/^[\w.-]+$/.test(word)) continue;
      const codes = Uint8Array.from(word, (letter) => letter.charCodeAt(0));
      this.byFirstCode[codes[0]].push({ codes, meaning });
    }
  }

  /** Finds the word that begins at a place and ends before a quotation mark. */
  find(bytes: Uint8Array, begin: number): Word<Meaning> | undefined {
    if (begin === bytes.length || bytes[begin] > TILDE) return undefined;
    const candidates = this.byFirstCode[bytes[begin]];
    for (let nth = 0; nth < candidates.length; nth++) {
      const { codes } = candidates[nth];
      if (begin + codes.length >= bytes.length || bytes[begin + codes.length] !== QUOTE) continue;
      let last = codes.length - 1; // From the end, because many words begin with the name of their service.
      while (last > 0 && codes[last] === bytes[begin + last]) last--;
      if (last === 0) return candidates[nth];
    }
    return undefined;
  }
}

/** Length from which `JSON.parse` reads a string faster. */
const STRING_LENGTH_MAX = 80;

const SPACE = 0x20;
const QUOTE = 0x22;
const COMMA = 0x2c;
const ZERO = 0x30;
const NINE = 0x39;
const COLON = 0x3a;
const BACKSLASH = 0x5c;
const LETTER_F = 0x66;
const LETTER_T = 0x74;
const OPENING_BRACE = 0x7b;
const CLOSING_BRACE = 0x7d;
const TILDE = 0x7e;
