import type { Command } from "commander";

/** Commands under one heading of `lockstep --help`. */
export interface CommandGroup {
  readonly heading: string;
  /** `import.meta.url` of a module that exports this value as `commands`, and imports little. `isClient` needs it. */
  readonly module?: string;
  readonly modules: readonly CommandModule[];
}

/** A module with commands, which the CLI loads only if one of them is called. */
export interface CommandModule {
  readonly names: readonly string[];
  /**
   * True if the commands only talk to a running cluster. The CLI then starts without loading the application, and
   * `cluster.application` is only its outline.
   */
  readonly isClient?: boolean;
  /** The module's `cluster` is the CLI's `NamedCluster`. */
  readonly load: () => Promise<{ addCommands(program: Command, cluster: never): void }>;
}
