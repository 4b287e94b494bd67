import { expect, test } from "vitest";
import { readBuiltFile } from "../page-assets.ts";

test("a file that is not built is absent, and any other read error is thrown", async () => {
  expect(await readBuiltFile("no-such-file.html")).toBeUndefined();
  await expect(readBuiltFile("..")).rejects.toMatchObject({ code: "EISDIR" });
});
