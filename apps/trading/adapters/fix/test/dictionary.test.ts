import { expect, test } from "vitest";
import { dictionaryXml } from "../dictionary/dictionary-xml.ts";
import { messages } from "../dictionary/messages.ts";
import { standardModule } from "./standard-xml.ts";

test("clients get the messages' published dictionary", async () => {
  await expect(dictionaryXml()).toMatchFileSnapshot("../FIX44.xml");
});

test("the gateway's table of the standard follows from QuickFIX's dictionary", async () => {
  const types = Object.values(messages).map(({ type }) => type);
  await expect(standardModule(types)).toMatchFileSnapshot("../dictionary/standard.ts");
});
