import { posix } from "node:path";
import { deadBranches } from "./dead-branches.ts";
import { Module, rewritten, type Rule } from "./module.ts";
import { unusedNames } from "./unused-names.ts";

/** What a file takes from another one. */
export interface Import {
  readonly from: string;
  /** `*` stands for all. */
  readonly names: readonly string[];
  readonly namespace?: string | undefined;
}

const IMPORT =
  /\b(?:import|export)\s+(?:type\s+)?(?:\{([^{}]*)\}|\*(?:\s+as\s+(\w+))?)\s+from\s+"([^"]+)"|import\("([^"]+)"\)/g;

/** The TypeScript files of a repository while they are folded, by their paths from its root. */
export class SourceTree {
  readonly texts: Map<string, string>;
  readonly changed: Set<string> = new Set();
  private readonly imports = new Map<string, readonly Import[]>();
  private readonly words = new Map<string, ReadonlyMap<string, number>>();
  private readonly modules = new Map<string, Module>();
  /** Files that have, or once had, a word. */
  private readonly candidates = new Map<string, Set<string>>();
  private readonly unindexed: Set<string>;
  private readonly workspaces: ReadonlyMap<string, string>;
  /** Counts the changes, so that a caller can repeat its work until there is none. */
  revision = 0;

  /** @param workspaces folders by the names of their packages */
  constructor(texts: ReadonlyMap<string, string>, workspaces: ReadonlyMap<string, string>) {
    this.texts = new Map(texts);
    this.unindexed = new Set(texts.keys());
    this.workspaces = workspaces;
  }

  parse(path: string): Module {
    return this.modules.getOrInsertComputed(path, () => new Module(path, this.texts.get(path)!));
  }

  /** Applies a rule to a file, and deletes what that leaves dead in it. */
  rewrite(path: string, rule: Rule): void {
    this.put(rewritten(this.parse(path), [rule]));
  }

  /** Replaces the text of a file, and deletes what that leaves dead in it. */
  set(path: string, text: string): void {
    if (text !== this.texts.get(path)) this.put(new Module(path, text));
  }

  delete(path: string): void {
    this.forget(path);
    this.texts.delete(path);
  }

  importsOf(path: string): readonly Import[] {
    return this.imports.getOrInsertComputed(path, () =>
      Array.from(this.texts.get(path)!.matchAll(IMPORT), ([, names, namespace, source, loaded]) => ({
        from: this.resolve(source ?? loaded, path),
        names:
          names?.match(/(?<=^|,)\s*(type )?\w+/g)?.map((each) => each.split(/\s/).at(-1)!) ??
          (names === undefined ? ["*"] : []),
        namespace,
      })),
    );
  }

  /** Counts how often a file has each name outside of comments and strings. */
  wordsOf(path: string): ReadonlyMap<string, number> {
    return this.words.getOrInsertComputed(path, () => {
      const code = (this.texts.get(path) ?? "").replaceAll(
        /"(?:[^"\\\n]|\\.)*("?)|\/\/.*|\/\*[^]*?(\*\/|$)/g,
        (text, quote, end) => (quote === "" || end === "" ? text : ""),
      );
      const counts = new Map<string, number>();
      for (const word of code.match(/\w+/g) ?? []) counts.set(word, (counts.get(word) ?? 0) + 1);
      return counts;
    });
  }

  /** Lists the files that have a name outside of comments and strings. */
  having(name: string): string[] {
    return this.filesWith(name).toArray();
  }

  /** True if all files together have a name once outside of comments and strings. */
  hasOnce(name: string): boolean {
    const [first, second] = this.filesWith(name);
    return second === undefined && first !== undefined && this.wordsOf(first).get(name) === 1;
  }

  /** Returns the path of an imported file, or the specifier of a library. */
  resolve(specifier: string, importer: string): string {
    if (specifier.startsWith(".")) return posix.join(posix.dirname(importer), specifier);
    const [scope, name, ...rest] = specifier.split("/");
    const folder = this.workspaces.get(`${scope}/${name}`);
    if (folder === undefined) return specifier;
    const stem = posix.join(folder, rest.join("/") || "index");
    return this.texts.has(`${stem}.tsx`) ? `${stem}.tsx` : `${stem}.ts`;
  }

  private filesWith(name: string): IteratorObject<string> {
    for (const path of this.unindexed) {
      for (const word of this.wordsOf(path).keys()) {
        this.candidates.getOrInsertComputed(word, () => new Set()).add(path);
      }
    }
    this.unindexed.clear();
    return Iterator.from(this.candidates.get(name) ?? []).filter((path) => this.wordsOf(path).has(name));
  }

  private put(module: Module): void {
    const { path, text } = module;
    if (text === this.texts.get(path)) return;
    const cleaned = rewritten(module, [deadBranches, unusedNames]);
    this.forget(path);
    this.texts.set(path, cleaned.text);
    this.modules.set(path, cleaned);
  }

  private forget(path: string): void {
    this.modules.delete(path);
    this.unindexed.add(path);
    this.imports.delete(path);
    this.words.delete(path);
    this.changed.add(path);
    this.revision++;
  }
}
