// Node's module hooks, which replace edited modules by their instrumented code. The build on disk stays as it is.
import { readFileSync } from "node:fs";
import type { InitializeHook, LoadHook } from "node:module";

let codeByUrl: Readonly<Record<string, string>>;

export const initialize: InitializeHook<string> = (path) => {
  codeByUrl = JSON.parse(readFileSync(path, "utf8")) as typeof codeByUrl;
};

export const load: LoadHook = (url, context, next) =>
  url in codeByUrl ? { format: "module", source: codeByUrl[url], shortCircuit: true } : next(url, context);
