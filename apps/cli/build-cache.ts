// An application has a thousand files. What the CLI needs to know about it for most calls changes only with a build.
import { existsSync, mkdirSync, readdirSync, readFileSync, statSync } from "node:fs";
import { appParts } from "@lockstep/web/app-parts";
import { join } from "node:path";
import {
  applicationNames,
  isInstalled,
  projectName,
  repositoryRoot,
} from "@lockstep/host/node/application-folder";
import { writeWholeFile } from "@lockstep/cluster/whole-file";

const FOLDER = join(repositoryRoot, isInstalled ? ".." : "node_modules", ".cache/lockstep");
/** Errors of an installation that this user may not change. */
const READ_ONLY = ["EACCES", "EPERM", "EROFS", "ENOSPC"];

/** Texts that earlier calls have made of the same build. Without permission to write, it stays empty. */
export class BuildCache {
  /** @param stamp one line that changes with the build; taken before the build is loaded, so that it is never too new */
  constructor(
    private readonly folder: string = FOLDER,
    private readonly stamp: string = stampOfBuild(),
  ) {}

  /** @param variant one line that changes with all else that the text depends on */
  get(name: string, variant: string): string | undefined {
    const [path, heading] = [this.pathOf(name), `${this.stamp} ${variant}\n`];
    const cached = unlessReadOnly(() => (existsSync(path) ? readFileSync(path, "utf8") : ""));
    return cached?.startsWith(heading) === true ? cached.slice(heading.length) : undefined;
  }

  set(name: string, variant: string, text: string): void {
    unlessReadOnly(() => {
      mkdirSync(this.folder, { recursive: true });
      writeWholeFile(this.pathOf(name), `${this.stamp} ${variant}\n${text}`);
    });
  }

  private pathOf(name: string): string {
    return join(this.folder, `${encodeURIComponent(name)}.txt`);
  }
}

/** The compiler rewrites a file in `dist` whenever it compiles a project, and npm its own files at each installation. */
function stampOfBuild(): string {
  const watched = [
    join(repositoryRoot, "package.json"),
    ...(isInstalled ? filesOfProject() : filesOfClone()),
  ];
  const changedMs = watched.map((path) => statSync(path, { throwIfNoEntry: false })?.ctimeMs ?? 0);
  return JSON.stringify([repositoryRoot, applicationNames(), changedMs.reduce((a, b) => Math.max(a, b))]);
}

function filesOfProject(): string[] {
  if (projectName() === undefined) return [];
  return ["package.json", join(repositoryRoot, "../.package-lock.json"), ...entriesOf("dist", true)];
}

function filesOfClone(): string[] {
  const packages = ["domain", "cluster", "gateway"].map((name) => join(repositoryRoot, name));
  return [...packages, ...appParts(repositoryRoot).map(({ folder }) => folder)]
    .flatMap((project) => entriesOf(join(project, "dist"), false))
    .filter((path) => path.endsWith(".tsbuildinfo"));
}

function entriesOf(folder: string, recursive: boolean): string[] {
  const isFolder = existsSync(folder) && statSync(folder).isDirectory();
  return isFolder
    ? readdirSync(folder, { recursive, encoding: "utf8" }).map((name) => join(folder, name))
    : [];
}

function unlessReadOnly<Result>(act: () => Result): Result | undefined {
  try {
    return act();
  } catch (error) {
    if (READ_ONLY.includes((error as NodeJS.ErrnoException).code ?? "")) return undefined;
    throw error;
  }
}
