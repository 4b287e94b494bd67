import { isFixedUtf8Text } from "@lockstep/domain/contract/values/text";
import { priceMax } from "@lockstep/domain/ticketing/ticketing-limits";
import { readTyped } from "@lockstep/web/page/controls/typed-number.ts";
import { type Asset, readTypedAmount } from "../../../client/index.ts";
import { typedCount } from "../typed-count.ts";

// Each function takes the subject of its error's sentence, such as `The price`, and throws a RangeError.

const NAME_BYTES = 100;

export function typedName(subject: string, text: string): string {
  const name = text.trim().normalize("NFC");
  if (name === "") throw new RangeError(`${subject} is missing.`);
  if (isFixedUtf8Text(name, NAME_BYTES)) return name;
  throw new RangeError(`${subject} is too long. 100 letters fit, of which é counts as two and 学 as three.`);
}

export function typedPrice(subject: string, text: string, asset: Asset): number {
  try {
    const price = readTyped(text.trim(), (decimal) => readTypedAmount(asset, decimal));
    if (price > priceMax) throw new RangeError("is too high");
    return price;
  } catch (error) {
    throw new RangeError(`${subject} ${(error as Error).message}.`, { cause: error });
  }
}

export function typedBetween(subject: string, text: string, least: number, most: number): number {
  const count = typedCount(subject, text);
  if (count >= least && count <= most) return count;
  throw new RangeError(`${subject} must be between ${least} and ${most.toLocaleString("en")}.`);
}
