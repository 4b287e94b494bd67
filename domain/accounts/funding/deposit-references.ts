import type { ArrayCopier, Bound, StateReader, StateWriter } from "../../contract/context.ts";
import { REFERENCE_BYTES } from "./funding-definitions.ts";

export interface Credited {
  readonly accountId: number;
  readonly assetId: number;
  readonly amount: number;
}

export interface ReferencesCopy {
  readonly count: number;
  readonly numbers: Float64Array;
  readonly texts: Uint8Array;
}

export const REFERENCES_MAX = 1_000_000;
/** Account, asset, amount, and the end of the reference in `texts`. */
const NUMBERS = 4;

/** All references that were ever credited. They are in arrays, which a snapshot copies without pausing the node. */
export class DepositReferences {
  private count = 0;
  private numbers: Float64Array = new Float64Array(0);
  private texts: Uint8Array = new Uint8Array(0);
  /** Index of the first `places.size` references. */
  private readonly places = new Map<string, number>();

  get bound(): Bound {
    return { name: "deposit references", count: this.count, max: REFERENCES_MAX };
  }

  find(reference: string): Credited | undefined {
    for (let place = this.places.size; place < this.count; place++) {
      this.places.set(this.textAt(place), place);
    }
    const place = this.places.get(reference);
    return place === undefined ? undefined : this.creditedAt(place);
  }

  add(reference: string, { accountId, assetId, amount }: Credited): void {
    const start = this.endOf(this.count - 1);
    if (this.numbers.length < NUMBERS * (this.count + 1)) {
      this.numbers = filledWith(new Float64Array(2 * NUMBERS * (this.count + 1)), this.numbers);
    }
    if (this.texts.length < start + REFERENCE_BYTES) {
      this.texts = filledWith(new Uint8Array(2 * (start + REFERENCE_BYTES)), this.texts);
    }
    for (let at = 0; at < reference.length; at++) this.texts[start + at] = reference.charCodeAt(at);
    this.numbers.set([accountId, assetId, amount, start + reference.length], NUMBERS * this.count);
    this.places.set(reference, this.count++);
  }

  write(writer: StateWriter): void {
    for (let place = 0; place < this.count; place++) {
      const { accountId, assetId, amount } = this.creditedAt(place);
      writer.entity("deposit", place + 1);
      writer.text("reference", this.textAt(place));
      writer.number("accountId", accountId);
      writer.number("assetId", assetId);
      writer.number("amount", amount);
    }
  }

  read(reader: StateReader): void {
    while (reader.entity("deposit") !== undefined) {
      this.add(reader.text("reference"), {
        accountId: reader.number("accountId"),
        assetId: reader.number("assetId"),
        amount: reader.number("amount"),
      });
    }
  }

  copyState(copy: ArrayCopier): ReferencesCopy {
    const { count } = this;
    const numbers = copy(this.numbers, NUMBERS * count);
    return { count, numbers, texts: copy(this.texts, this.endOf(count - 1)) };
  }

  adoptState({ count, numbers, texts }: ReferencesCopy): void {
    this.count = count;
    this.numbers = numbers;
    this.texts = texts;
  }

  private creditedAt(place: number): Credited {
    const [accountId, assetId, amount] = this.numbers.subarray(NUMBERS * place);
    return { accountId, assetId, amount };
  }

  private textAt(place: number): string {
    return String.fromCharCode(...this.texts.subarray(this.endOf(place - 1), this.endOf(place)));
  }

  private endOf(place: number): number {
    return place < 0 ? 0 : this.numbers[NUMBERS * place + 3];
  }
}

function filledWith<Array extends Float64Array | Uint8Array>(larger: Array, values: Array): Array {
  larger.set(values);
  return larger;
}
