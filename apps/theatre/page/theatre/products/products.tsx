import type { JSX } from "preact";
import type { ticketing } from "../../../client/index.ts";
import { isAddOn, nameOf, type Product, productIn, quotaIn } from "../../box-office/products/catalogue.ts";
import { moneyText } from "../../box-office/purchase/money.ts";
import type { ShowFeed } from "../../box-office/show-feed.ts";
import { EditedList } from "./edited-list.tsx";
import { ProductForm } from "./product-form.tsx";

const STATUS_TEXTS: Readonly<Record<ticketing.ProductStatus, string>> = {
  onSale: "",
  announced: "not on sale yet",
  waiting: "waits for another product",
  soldOut: "sold out",
  ended: "sale ended",
  withdrawn: "withdrawn",
};

/** Most quotas that a product's line names. */
const NAMED_MAX = 4;

/** Everything that a show sells: the price types of its hall, and products that take from quotas. */
export function Products({ feed }: { readonly feed: ShowFeed }): JSX.Element {
  const catalogue = feed.catalogue.value;
  return (
    <EditedList
      noun="product"
      entries={catalogue.products.map((product) => ({
        number: product.productNumber,
        name: nameOf(product),
        terms: termsText(feed, product),
      }))}
      formOf={(number, onClose) => (
        <ProductForm feed={feed} product={productIn(catalogue, number ?? 0)} onClose={onClose} />
      )}
    />
  );
}

function termsText(feed: ShowFeed, product: Product): string {
  const { price, taxPpm, quotas, options, allocation, isStaffOnly, isRequired, status } = product;
  const names = (list: Product["quotas"]): string =>
    list.length > NAMED_MAX
      ? `${list.length} quotas`
      : list.map(({ sectionNumber }) => quotaIn(feed.catalogue.value, sectionNumber)!.name).join(", ");
  const parts = [
    price === undefined ? "price type of the hall" : moneyText(feed, price),
    taxPpm !== undefined && `${taxPpm / 10_000} % tax`,
    isAddOn(product) && (isRequired ? "required add-on" : "add-on"),
    names(quotas),
    options.length > 0 && `one of ${names(options)}`,
    allocation !== undefined && `needs a code of allocation ${allocation}`,
    isStaffOnly && "staff only",
    STATUS_TEXTS[status],
  ];
  return parts.filter(Boolean).join(" · ");
}
