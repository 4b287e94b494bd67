import MagicString from "magic-string";
import { parseSync, type Program, type Span } from "oxc-parser";

/** A file of AssemblyScript, and the edits that turn it into JavaScript. No edit moves code to another line. */
export class SourceFile {
  readonly program: Program;
  private readonly edited: MagicString;

  /** @throws SyntaxError */
  constructor(
    readonly name: string,
    readonly text: string,
  ) {
    const { program, errors } = parseSync(name, text);
    const [error] = errors;
    if (error !== undefined) throw this.errorAt(error.labels[0]?.start ?? 0, error.message);
    this.program = program;
    this.edited = new MagicString(text);
  }

  textOf({ start, end }: Span): string {
    return this.text.slice(start, end);
  }

  /** Replaces a part of the text, and keeps its line breaks. */
  replace(start: number, end: number, code: string): void {
    const lineBreaks = this.text.slice(start, end).replaceAll(/[^\n]/g, "");
    this.edited.update(start, end, code + lineBreaks);
  }

  remove(part: Span | null | undefined): void {
    if (part) this.replace(part.start, part.end, "");
  }

  /** Puts code around a part, outside the code of earlier calls. */
  wrap({ start, end }: Span, before: string, after: string): void {
    this.edited.prependRight(start, before).appendLeft(end, after);
  }

  insert(offset: number, code: string): void {
    this.edited.appendLeft(offset, code);
  }

  /** @throws SyntaxError with the file and line of a part that the translator does not support */
  refuse(part: Span, what: string): never {
    const [shown] = this.textOf(part).split("\n");
    throw this.errorAt(part.start, `the JavaScript build does not support ${what}: ${shown}`);
  }

  /** Returns the body of a function that defines the module and returns its exports, with a source map. */
  toScript(exported: readonly string[]): string {
    const { edited, name } = this;
    edited.prepend('"use strict"; ').append(`\nreturn { ${exported.join(", ")} };`);
    const map = edited.generateMap({ source: name, includeContent: true, hires: "boundary" });
    return `${edited.toString()}\n//# sourceMappingURL=${map.toUrl()}\n`;
  }

  private errorAt(offset: number, message: string): SyntaxError {
    return new SyntaxError(`${this.name}:${this.text.slice(0, offset).split("\n").length}: ${message}`);
  }
}
