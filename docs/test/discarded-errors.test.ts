import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { repositoryFiles } from "../../apps/framework/tools/fork/repository-files.ts";
import { unexplainedDiscards } from "./discarded-errors.ts";

const sources = repositoryFiles(".", "*.ts", "*.tsx", "*.mjs")
  .filter((path) => !/(^|\/)test\//.test(path))
  .map((path) => ({ path, text: readFileSync(path, "utf8") }));

/** Code that looks for parts of the installation or the system, or names the cause itself. */
const MAY_PROBE = new RegExp(
  "/(testing|tools|examples|deprecated)/|^loadtest/|^apps/framework/web/|^apps/client/pack|/(" +
    "optional-file|running-node|build-cache|application-folder|brand|build|bundle|command-lines|partitioned-start|" +
    "code-fingerprint|worker-pool|compiled-beside|address-space|thread-priority|directory-lock|" +
    "directory-size|directory-store|folder-error|secret-box)\\.ts$",
);

test("whatever discards an error says why", () => {
  expect(sources.length).toBeGreaterThan(500);
  expect(sources.flatMap(({ path, text }) => unexplainedDiscards(path, text))).toEqual([]);
});

test("nodes and the CLI leave it to cluster/optional-file.ts whether a file is absent", () => {
  const probing = sources.filter(({ text }) => /\bexistsSync\(|"ENOENT"/.test(text));
  expect(probing.map(({ path }) => path).filter((path) => !MAY_PROBE.test(path))).toEqual([]);
});

test.each([
  "try { run(); } catch { stop(); }",
  "try { run(); } catch (error) { stop(); }",
  "try {\n  // Why it runs.\n  run();\n} catch {}",
  "run().catch(() => undefined);",
  "run().catch((error) => []);",
  "run().then(use, () => {});",
  'socket.on("error", () => {});',
  "await Promise.allSettled(runs);",
  "/** What it is. */\nconst list = run().catch(() => []);",
])("%j discards an error without a reason", (source) => {
  expect(unexplainedDiscards("file.ts", source)).toHaveLength(1);
});

test.each([
  "try { run(); } catch (error) { log(error); }",
  "try { run(); } catch { throw new RangeError(); }",
  "try { run(); } catch {\n  // Why.\n}",
  "run().catch(() => undefined); // Why.",
  "// Why.\nconst list = await run()\n  .catch(() => []);",
  "run().catch(({ message }) => show(message));",
  "const results = await Promise.allSettled(runs);",
])("%j is allowed", (source) => {
  expect(unexplainedDiscards("file.ts", source)).toEqual([]);
});
