import type { Span, TSType } from "oxc-parser";
import { isNumber, type Type } from "./number-types.ts";
import type { SourceFile } from "./source-file.ts";

/** Meaning of a name. The members of a class are its static ones. */
export type Meaning =
  | { readonly kind: "value"; readonly type: Type }
  | Signature
  | { readonly kind: "class" | "enum"; readonly members: Members }
  | { readonly kind: "type parameter"; readonly type: Type };

export interface Signature {
  readonly kind: "function";
  readonly parameters: readonly Type[];
  readonly result: Type;
}

export type Members = Map<string, Meaning>;

/** Names that are visible at a place of a file. */
export class Scope {
  private readonly names: Members = new Map();
  /** Records that the calls in the file pass for each type parameter. */
  private readonly bindings: Map<Type, Set<Type>>;

  /** @param records members of the records of all files, by class */
  constructor(
    readonly file: SourceFile,
    readonly records: Map<Type, Members>,
    private readonly outer?: Scope,
  ) {
    this.bindings = outer?.bindings ?? new Map();
  }

  inner(): Scope {
    return new Scope(this.file, this.records, this);
  }

  declare(name: string, meaning: Meaning): void {
    this.names.set(name, meaning);
  }

  find(name: string): Meaning | undefined {
    return this.names.get(name) ?? this.outer?.find(name);
  }

  declareTypeParameter(name: string, functionName: string): void {
    const type = `${name} of ${functionName}`;
    this.declare(name, { kind: "type parameter", type });
    this.bindings.set(type, new Set());
  }

  /** Notes that a call passes a record for a type parameter. @returns false for other types */
  bind(parameter: Type, record: Type): boolean {
    return this.records.has(record) && this.bindings.get(parameter)?.add(record) !== undefined;
  }

  isRecord(type: Type): boolean {
    return this.bindings.has(type) || this.records.has(type);
  }

  /** Finds a member of a record. All records that a type parameter stands for must agree on its type. */
  memberOf(type: Type, name: string): Meaning | undefined {
    const found = [...(this.bindings.get(type) ?? [type])].map((record) =>
      this.records.get(record)?.get(name),
    );
    return new Set(found.map((meaning) => JSON.stringify(meaning))).size === 1 ? found[0] : undefined;
  }

  /** Reads a type. */
  typeOf(node: TSType): Type {
    const name = this.file.textOf(node);
    if (name === "usize") return "u32";
    if (isNumber(name) || name === "bool" || name === "void") return name;
    const meaning = this.find(name);
    if (meaning?.kind === "type parameter") return meaning.type;
    return meaning?.kind === "class" ? name : this.file.refuse(node, "this type");
  }

  /** Reads the type annotation of a declaration, and removes it from the text. */
  takeType(declaration: Span, annotation: (Span & { typeAnnotation: TSType }) | null | undefined): Type {
    if (!annotation) this.file.refuse(declaration, "a declaration without a type");
    this.file.remove(annotation);
    return this.typeOf(annotation.typeAnnotation);
  }
}
