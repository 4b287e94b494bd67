// Names and addresses that are stored without encryption.
import { TOKEN_PREFIX } from "../../contract/values/personal.ts";

export function isPlain(value: string): boolean {
  const text = value.trim();
  return text !== "" && !text.startsWith(TOKEN_PREFIX);
}

export const hasPlain = ({ name, mail }: { readonly name: string; readonly mail: string }): boolean =>
  isPlain(name) || isPlain(mail);
