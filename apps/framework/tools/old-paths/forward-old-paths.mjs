// Lets a fork import a module by the path that it had in a release: writes a forwarding file into the workspace's `dist`,
// where the pattern `./*` of its `exports` finds it. It is plain JavaScript, because the compiler needs these files.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, posix } from "node:path";

const SCOPE = "node_modules/@lockstep";
const table = readFileSync(new URL("generated/forwarded-paths.txt", import.meta.url), "utf8");

for (const line of table.match(/^[^#\n].*/gm) ?? []) {
  const [[old, present, ...values], types = []] = line.split(" | ").map((part) => part.split(" "));
  // A fork may have deleted the module, or have one of its own at the old path.
  if (!existsSync(`${SCOPE}/${present}.ts`) || existsSync(`${SCOPE}/${old}.ts`)) continue;
  const file = `${SCOPE}/${old.replace("/", "/dist/")}`;
  const target = `./${posix.relative(posix.dirname(old), present)}.js`;
  update(`${file}.js`, `export { ${values.join(", ")} } from "${target}";\n`);
  update(`${file}.d.ts`, `export { ${[...values, ...types].join(", ")} } from "${target}";\n`);
}

/**
 * Leaves an unchanged file alone, because builds compare times.
 *
 * @type {(path: string, text: string) => void}
 */
function update(path, text) {
  if (existsSync(path) && readFileSync(path, "utf8") === text) return;
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
}
