export function pascal(name: string): string {
  return name.charAt(0).toUpperCase() + name.slice(1);
}

export function camel(name: string): string {
  return name.charAt(0).toLowerCase() + name.slice(1);
}

/** Converts `PlaceOrder` and `topOfBook` to the form of URLs and WebSocket messages: `place-order`, `top-of-book`. */
export function kebab(name: string): string {
  return name.replace(/([a-z0-9])([A-Z])/g, "$1-$2").toLowerCase();
}

/** Converts `InsufficientFunds` to `INSUFFICIENT_FUNDS`. */
export function upperSnake(name: string): string {
  return name.replace(/([a-z0-9])([A-Z])/g, "$1_$2").toUpperCase();
}

/** Prefix of the names that are generated for a contract. */
export function serviceName({ name }: { readonly name: string }): string {
  return pascal(name.replace(/-(.)/g, (_, letter: string) => letter.toUpperCase()));
}
