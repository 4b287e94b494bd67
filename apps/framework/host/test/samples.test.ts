import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { repositoryRoot } from "../node/application-folder.ts";
import { sampleFiles, samples } from "../tools/create/samples.ts";
import { templateFiles } from "../tools/create/template.ts";

const inOneFile = Object.entries(samples).filter(([name]) => name !== "classes");

describe.each(inOneFile)("a project like %s", (like, { example }) => {
  const files = sampleFiles(like, "tea-house", templateFiles(join(repositoryRoot, "apps/examples", example)));
  const text = (path: string): string => files.find((file) => file.path === path)!.text;

  test("has its own name in files, imports and the service, and the sample's words elsewhere", () => {
    expect(text("tea-house.ts")).toContain('name: "tea-house",');
    expect(text("main.ts")).toContain('from "./tea-house.ts"');
    expect(text("test/tea-house.test.ts")).toContain('from "../tea-house.ts"');
    expect(files.filter(({ path }) => path.endsWith("numbers.json"))).toEqual([]); // The first start writes them.
    expect(text("tea-house.ts")).not.toMatch(/^ {2}version:/m);
    expect(text("tea-house.ts").match(/tea-house/g)).toHaveLength(1);
  });

  test("has a README of one screen with its first commands", () => {
    const readme = text("README.md");
    expect(readme).toMatch(/^# tea-house\n/);
    expect(readme).toMatch(/^ {4}npx lockstep send /m);
    expect(readme.split("\n").length).toBeLessThan(30);
    expect(readme).not.toContain(`${example}.ts`);
  });
});

test("a sample that does not exist is refused with the names of all", () => {
  expect(() => sampleFiles("shop", "tea-house")).toThrow(
    "there is no sample shop; there are: counter, auction, booking, appointments, wallet, classes",
  );
});

test("a service in one file cannot have the name of the file that runs it", () => {
  expect(() => sampleFiles("counter", "main", [])).toThrow("choose another name");
});
