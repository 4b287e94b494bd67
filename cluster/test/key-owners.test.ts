import { expect, test } from "vitest";
import { decryptOwner, encryptText } from "../personal/tokens.ts";

test("a key's owner of any length is decrypted with its own key only", () => {
  const [key, other] = [Buffer.alloc(28, 1), Buffer.alloc(28, 2)];
  // Short texts follow long ones, whose bytes are still in the buffers.
  for (let nth = 0; nth < 100; nth++) {
    const length = (nth * 37) % 100;
    const text = `${"\u0080".repeat(length >> 1)}${"\0".repeat(length & 1)}`;
    const token = encryptText(text, 4_000_000, key);
    expect(decryptOwner(token, key)).toBe(text);
    expect(decryptOwner(token, other)).not.toBe(text);
  }
});
