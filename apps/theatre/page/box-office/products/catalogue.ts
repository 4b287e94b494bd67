import { type LockstepClient, LockstepError, type ticketing } from "../../../client/index.ts";
import { refusalText } from "../../refusal-text.ts";

/** What a show sells, and the quotas that limit it. */
export type Catalogue = Pick<ticketing.ProductList, "quotas" | "products">;
export type Product = Catalogue["products"][number];
export type Quota = Catalogue["quotas"][number];
export type Question = Product["questions"][number];

export const NO_CATALOGUE: Catalogue = { quotas: [], products: [] };

/** Loads the catalogue of a show. It is empty while the cluster runs a version without products. */
export async function catalogueOf(from: LockstepClient, showId: number): Promise<Catalogue> {
  try {
    return await from.query("ticketing.products", { showId });
  } catch (error) {
    if (error instanceof LockstepError && ["UNSUPPORTED", "INVALID_MESSAGE"].includes(error.code)) {
      return NO_CATALOGUE;
    }
    throw error;
  }
}

/** True for a product that takes a place in the hall, at the price of its category. */
export const isPriceType = ({ price }: Product): boolean => price === undefined;

export const isAddOn = ({ needs }: Product): boolean => needs.length > 0;

/** Lists the products that take from quotas, add-ons included. */
export function ownProducts({ products }: Catalogue): Product[] {
  return products.filter((product) => !isPriceType(product));
}

export function productIn({ products }: Catalogue, productNumber: number): Product | undefined {
  return products.find((product) => product.productNumber === productNumber);
}

export function quotaIn({ quotas }: Catalogue, sectionNumber: number): Quota | undefined {
  return quotas.find((quota) => quota.sectionNumber === sectionNumber);
}

/** Only price types can lack a name. */
export function nameOf({ name, productNumber }: Product): string {
  return name || (productNumber === 1 ? "Full price" : `Price type ${productNumber}`);
}

/** Lists the options of a product for a choice, each with its free places. */
export function optionsIn(catalogue: Catalogue, { options }: Product): (readonly [number, string])[] {
  return options.map(({ sectionNumber }) => {
    const { name, freeCount } = quotaIn(catalogue, sectionNumber)!;
    return [sectionNumber, `${name} (${freeCount === 0 ? "sold out" : `${freeCount} free`})`];
  });
}

/** Replaces the numbers of products and quotas in a rejection's sentence, because staff know only their names. */
export function namedRefusal(error: unknown, catalogue: Catalogue): Error {
  const sentence = refusalText(error).replaceAll(
    /\b(product|add-on|quota) (\d+)\b/gi,
    (whole, kind: string, digits: string) => {
      const isQuota = kind.toLowerCase() === "quota";
      const product = productIn(catalogue, Number(digits));
      const name = isQuota ? quotaIn(catalogue, Number(digits))?.name : product && nameOf(product);
      return name === undefined ? whole : `“${name}”`;
    },
  );
  return new Error(sentence, { cause: error });
}
