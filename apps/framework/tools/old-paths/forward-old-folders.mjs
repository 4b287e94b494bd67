// A service that `npm run create` wrote when the framework's folders were directly in `apps` names them there, in its
// tsconfig.json and its scripts. This writes what it names, into folders that git ignores. It is plain JavaScript, because the
// compiler needs these files.
import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

/** @type {(name: string) => [path: string, named: RegExp, text: string]} */
const project = (name) => [
  `apps/${name}/tsconfig.json`,
  new RegExp(`"\\.\\./${name}"| apps/${name} `),
  `${JSON.stringify({ compilerOptions: { composite: true }, files: [], references: [{ path: `../framework/${name}` }] })}\n`,
];

/** @type {[path: string, named: RegExp, text: string][]} */
const FORWARDS = [
  ...["host", "testing", "web"].map(project),
  ["apps/host/run.sh", / apps\/host\/run\.sh /, '#!/bin/sh\nexec apps/framework/tools/run.sh "$@"\n'],
  [
    "apps/web/dist/build-page.js",
    / apps\/web\/dist\/build-page\.js/,
    'import "../../framework/web/dist/build-page.js";\n',
  ],
];

const settings = (existsSync("apps") ? readdirSync("apps") : [])
  .flatMap((name) => [`apps/${name}/package.json`, `apps/${name}/tsconfig.json`])
  .filter((path) => existsSync(path))
  .map((path) => readFileSync(path, "utf8"))
  .join("\n");

for (const [path, named, text] of FORWARDS) {
  if (!named.test(settings) || (existsSync(path) && readFileSync(path, "utf8") === text)) continue;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text, { mode: 0o755 });
}
