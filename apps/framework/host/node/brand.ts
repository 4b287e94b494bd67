import { readFileSync } from "node:fs";
import { dirname, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { Logo, ServedBrand } from "@lockstep/gateway/brand";
import type { Application } from "../application.ts";
import { sourceFolderOf } from "./versions/numbers-file.ts";

/** Media types by how a file begins, in Latin-1: a picture that was saved from a web page often has the wrong ending. */
const PICTURES: Readonly<Record<string, RegExp>> = {
  "image/png": /^\x89PNG/,
  "image/jpeg": /^\xff\xd8\xff/,
  "image/webp": /^RIFF.{4}WEBP/s,
  "image/svg+xml": /^(?!.*<html).*<svg[\s>]/is,
};
const HEAD_BYTES = 4_096;

/**
 * Checks an application's brand and reads its logo.
 *
 * @throws CodedError BRAND with the wrong value
 */
export function readBrand({ brand, module }: Pick<Application, "brand" | "module">): ServedBrand | undefined {
  if (brand === undefined) return undefined;
  const { name, colour, logo, ...others } = brand;
  const [other] = Object.keys(others);
  if (other !== undefined) {
    throw new CodedError("BRAND", `brand has ${other}; it takes name, logo and colour`);
  }
  checkBrandName(name);
  if (colour !== undefined && !/^#([\da-f]{3}){1,2}$/i.test(colour)) {
    throw wrong("colour", colour, 'it takes a hexadecimal colour, such as "#0a7452"');
  }
  return {
    name: name.trim(),
    colour: colour?.length === 4 ? colour.replaceAll(/\w/g, "$&$&") : colour,
    logo: logo === undefined ? undefined : readLogo(logo, module),
  };
}

/** Names the application in the terminal: by its brand, if it has one. */
export function titleOf({ name, brand }: Pick<Application, "name" | "brand">): string {
  return brand?.name ?? `Lockstep ${name}`;
}

/** The name goes into the headers of emails, so it is one line. @throws CodedError BRAND */
export function checkBrandName(name: unknown): void {
  if (typeof name !== "string" || name.trim() === "" || /[\p{Cc}\p{Zl}\p{Zp}]/u.test(name)) {
    throw wrong("name", name, 'it takes one line of text, such as "Acme Markets"');
  }
}

function readLogo(logo: string, module: string): Logo {
  const path = resolve(sourceFolderOf(dirname(fileURLToPath(module))), logo);
  let content: Buffer;
  try {
    content = readFileSync(path);
  } catch (error) {
    const { code } = error as NodeJS.ErrnoException;
    throw wrong(
      "logo",
      logo,
      code === "ENOENT" ? `there is no file ${path}` : `${path} cannot be read (${code})`,
    );
  }
  const head = content.toString("latin1", 0, HEAD_BYTES);
  const type = Object.keys(PICTURES).find((each) => PICTURES[each].test(head));
  if (type === undefined) throw wrong("logo", logo, `${path} is not an SVG, PNG, JPEG or WebP picture`);
  return { path, type, content };
}

const wrong = (member: string, value: unknown, problem: string): CodedError =>
  new CodedError("BRAND", `brand.${member} is ${JSON.stringify(value)}: ${problem}`);
