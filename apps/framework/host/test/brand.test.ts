import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { makeDirectory, stopProcesses } from "@lockstep/test-kit/processes/program";
import { afterEach, expect, test } from "vitest";
import type { Brand } from "../application.ts";
import { readBrand } from "../node/brand.ts";

afterEach(stopProcesses);

/** Reads a brand as the compiled module of a project does. */
function read(brand: object): ReturnType<typeof readBrand> {
  const folder = makeDirectory();
  mkdirSync(join(folder, "dist"));
  writeFileSync(
    join(folder, "logo.svg"),
    '\ufeff<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"/>',
  );
  writeFileSync(join(folder, "saved.jpg"), Buffer.from("\x89PNG\r\n\x1a\n", "latin1"));
  writeFileSync(join(folder, "page.svg"), "<html><svg></svg></html>");
  const module = pathToFileURL(join(folder, "dist/application.js")).href;
  return readBrand({ brand: { name: "Acme", ...brand } as Brand, module });
}

test("a logo is found beside the module's source and known by its content, and a colour may be short", () => {
  expect(read({ name: " Acme ", logo: "./logo.svg", colour: "#F60" })).toMatchObject({
    name: "Acme",
    colour: "#FF6600",
    logo: { type: "image/svg+xml" },
  });
  expect(read({ logo: "saved.jpg" })?.logo?.type).toBe("image/png");
});

test.each([
  [{ name: " " }, /brand.name is " ": it takes one line/],
  [{ name: "Acme\nBcc: x" }, /brand.name is "Acme\\nBcc: x"/],
  [{ name: undefined }, /brand.name is undefined/],
  [{ colour: "green" }, /brand.colour is "green": it takes a hexadecimal colour/],
  [{ colour: "#0a7452;color:red" }, /brand.colour/],
  [{ color: "#0a7452" }, /brand has color; it takes name, logo and colour/],
  [{ logo: "./lego.svg" }, /brand.logo is ".\/lego.svg": there is no file \/.*\/lego.svg/],
  [{ logo: "dist" }, /cannot be read \(EISDIR\)/],
  [{ logo: "page.svg" }, /page.svg is not an SVG, PNG, JPEG or WebP picture/],
])("%j is refused with the cause", (brand, message) => {
  expect(() => read(brand)).toThrow(message);
});
