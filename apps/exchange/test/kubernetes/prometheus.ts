import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { makeDirectory, Program } from "@lockstep/test-kit/processes/program";

interface Prometheus {
  readonly program: Program;
  /** True if a query gives at least one number now. @throws Error if it is invalid */
  hasData(query: string): Promise<boolean>;
}

/** Starts a real Prometheus that scrapes the targets, `host:port`, every second. */
export async function startPrometheus(targets: readonly string[]): Promise<Prometheus> {
  const workingDirectory = makeDirectory();
  const job = { job_name: "lockstep", scrape_interval: "1s", static_configs: [{ targets }] };
  writeFileSync(join(workingDirectory, "config.yml"), JSON.stringify({ scrape_configs: [job] }));
  const address = `127.0.0.1:${(await freePorts(1))[0]}`;
  const args = ["--config.file=config.yml", "--storage.tsdb.path=data", `--web.listen-address=${address}`];
  const program = new Program("prometheus", args, { workingDirectory });
  await program.prints(/ready to receive web requests/);
  return {
    program,
    async hasData(query) {
      const response = await fetch(`http://${address}/api/v1/query?query=${encodeURIComponent(query)}`);
      if (!response.ok) throw new Error(`${query}: ${await response.text()}`);
      const { data } = (await response.json()) as { data: { result: { value: [number, string] }[] } };
      return data.result.some(({ value }) => Number.isFinite(Number(value[1])));
    },
  };
}
