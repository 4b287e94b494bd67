import type { Command } from "commander";
import type { NamedCluster } from "../../connection/named-cluster.ts";
import { type CheckResult, runChecks } from "../../doctor/checks.ts";
import { examine } from "../../doctor/examination.ts";
import { shownText } from "../../output/terminal-text.ts";
import { print, setExitCode } from "../../output/terminal.ts";

/** Adds `lockstep doctor`, which checks a running cluster against the manual's advice. */
export function addCommands(program: Command, cluster: NamedCluster): void {
  program
    .command("doctor")
    .description(
      "check a running cluster for production, and say how to fix each finding; exits with 1 on an error",
    )
    .option("--json", "print JSON")
    .action(async (options: { json?: true }) => {
      const checks = await examine(cluster).then(runChecks, unanswered);
      const ok = checks.every(({ status }) => status !== "error");
      print(options.json ? JSON.stringify({ ok, checks }, null, 2) : checks.flatMap(linesOf).join("\n"));
      if (!ok) setExitCode(1);
    });
}

/** A cluster that is down is a finding too, so that `--json` always prints JSON. */
function unanswered({ message }: Error): CheckResult[] {
  const fix = "start the nodes, and name their data directory with --data";
  return [
    { check: "members", status: "error", findings: [{ level: "error", nodeIds: [], problem: message, fix }] },
  ];
}

function linesOf({ check, status, findings }: CheckResult): string[] {
  const line = (first: string, second: string, text = ""): string =>
    `${first.padEnd(9)}${second.padEnd(12)}${shownText(text)}`.trimEnd();
  if (findings.length === 0) return [line(status, check)];
  return findings.flatMap(({ level, nodeIds, problem, fix }) => [
    line(level, check, nodeIds.length === 0 ? problem : `node ${nodeIds.join(", ")}: ${problem}`),
    line("", "", `fix: ${fix}`),
  ]);
}
