import { createHash } from "node:crypto";
import { existsSync, readFileSync } from "node:fs";
import { basename } from "node:path";
import { CodedError } from "@lockstep/domain/contract/errors/coded-error";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type { BuiltEntries, EntryFiles } from "./page-assets.ts";
import { UNLISTED_ROUTE } from "./unlisted-route.ts";

/** Everything that a file may import. */
const KIT = ["lockstep/ui", "lockstep/ui/jsx-runtime"];
/** The compiler writes each import on one line. */
const IMPORT = /^(?:import|(?:import|export) [^"'=]+ from) ["']([^"']+)["']/;

/** What an application's own screens add to the shell's HTML. */
export interface UiAdditions {
  readonly entries: readonly EntryFiles[];
  /** Elements that must precede all scripts. */
  readonly head: string;
  /** Sources for the policy's `script-src`. */
  readonly scriptSources: readonly string[];
}

/**
 * An application's own screens. Browsers get each file as the compiler wrote it, and an import map leads to the prebuilt UI
 * kit. So a project needs no bundler, and no import can publish server code.
 */
export class UiFiles {
  /** Undefined under `lockstep dev`. Otherwise a new build must not reach browsers before its node runs. */
  readonly #fixed: readonly string[] | undefined;

  /**
   * @param paths of the compiled files
   * @throws CodedError BAD_UI_FILE
   */
  constructor(private readonly paths: readonly string[]) {
    this.#fixed = process.env["LOCKSTEP_DEV"] === "1" ? undefined : paths.map(readUiFile);
  }

  readonly routes: GatewayPlugin = async (app) => {
    for (const [at, path] of this.paths.entries()) {
      app.get(urlOf(path, at), UNLISTED_ROUTE, (_request, reply) => {
        reply.type("text/javascript; charset=utf-8").header("cache-control", "no-cache");
        return reply.send(this.#fixed?.[at] ?? readEditedFile(path));
      });
    }
    if (this.#fixed !== undefined) return;
    app.get("/assets/ui/revision", UNLISTED_ROUTE, (_request, reply) =>
      reply.header("cache-control", "no-store").send(this.#revision()),
    );
  };

  additions({ scripts }: BuiltEntries): UiAdditions {
    const isLive = this.#fixed === undefined;
    const entries = isLive ? [scripts["live-reload"]] : [];
    const head = isLive ? `<meta name="revision" content="${this.#revision()}">` : "";
    if (this.paths.length === 0) return { entries, head, scriptSources: [] };
    const kit = scripts["ui"];
    const map = JSON.stringify({ imports: Object.fromEntries(KIT.map((name) => [name, kit.script])) });
    const own = this.paths.map((path, at) => ({ script: urlOf(path, at), imports: [], styles: [] }));
    return {
      entries: [...entries, kit, ...own],
      head: `${head}<script type="importmap">${map}</script>`,
      scriptSources: [`'sha256-${sha256(map)}'`], // An import map can only be inline.
    };
  }

  #revision(): string {
    const texts = this.paths.map((path) => existsSync(path) && readFileSync(path, "utf8"));
    return sha256(JSON.stringify([process.pid, texts]));
  }
}

const urlOf = (path: string, at: number): string =>
  `/assets/ui/${at}/${basename(path).replaceAll(/[^\w.-]/g, "-")}`;
const sha256 = (text: string): string => createHash("sha256").update(text).digest("base64");

function readUiFile(path: string): string {
  if (!existsSync(path)) {
    throw new CodedError("BAD_UI_FILE", `${path} does not exist: check the application's ui, and build`);
  }
  const code = readFileSync(path, "utf8");
  const imports = code.split("\n").flatMap((line) => IMPORT.exec(line)?.[1] ?? []);
  const other = imports.find((name) => !KIT.includes(name));
  if (other === undefined) return code.replace(/^\/\/# sourceMappingURL=.*/m, "");
  throw new CodedError(
    "BAD_UI_FILE",
    `${path} imports ${other}, but a screen can import only lockstep/ui. For types, write "import type"`,
  );
}

/** Reports a mistake in the terminal and the browser, and lets the node run until the next save. */
function readEditedFile(path: string): string {
  try {
    return readUiFile(path);
  } catch (error) {
    const { message } = error as Error;
    console.error(message);
    return `throw new Error(${JSON.stringify(message)});`;
  }
}
