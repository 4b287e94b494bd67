import { writeAmount } from "@lockstep/gateway/client";

/** Formats an amount in minor units for display: `-1234567` of an asset with 2 decimals is `−12,345.67`. */
export function amountText(minorUnits: number, asset: { readonly decimals: number }): string {
  return groupedText(writeAmount(asset, minorUnits));
}

/** Formats an amount without trailing zeros, but with at least four of eight decimals: `10.3800`. */
export function shortAmountText(minorUnits: number, asset: { readonly decimals: number }): string {
  return amountText(minorUnits, asset).replace(/(\.\d{4,18}?)0{1,18}$/, "$1");
}

/** Groups the thousands of a decimal: `65,200.50`. */
export function groupedText(decimal: string): string {
  const point = decimal.indexOf(".");
  const end = point < 0 ? decimal.length : point;
  const whole = decimal.slice(0, end).replace("-", "−");
  return `${end > 3 ? whole.replaceAll(/\B(?=(\d{3}){1,12}$)/g, ",") : whole}${decimal.slice(end)}`;
}
