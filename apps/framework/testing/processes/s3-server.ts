import { spawnSync } from "node:child_process";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { until } from "../until.ts";
import { makeDirectory, Program } from "./program.ts";

/** Reason for skipping tests without SeaweedFS; undefined if this machine has it. */
export const seaweedMissing: string | undefined =
  spawnSync("weed", ["version"]).status === 0
    ? undefined
    : "skipped, because there is no weed: install seaweedfs from conda-forge";

const [ACCESS_KEY, SECRET_KEY, BUCKET] = ["lockstep", "only-for-tests", "backups"];
const PARTS = ["s3", "filer", "master", "volume"];

/** Variables for its clients, which then look nowhere else for credentials. */
export const S3_ENVIRONMENT: Readonly<Record<string, string>> = {
  AWS_ACCESS_KEY_ID: ACCESS_KEY,
  AWS_SECRET_ACCESS_KEY: SECRET_KEY,
  AWS_SESSION_TOKEN: "",
  AWS_PROFILE: "",
  AWS_EC2_METADATA_DISABLED: "true",
};

/** SeaweedFS on the loopback address, with one bucket. `stopProcesses` ends it. */
export class S3Server {
  private constructor(
    readonly program: Program,
    readonly port: number,
  ) {}

  static async start(): Promise<S3Server> {
    const directory = makeDirectory();
    const ports = await freePorts(2 * PARTS.length);
    const credentials = [{ accessKey: ACCESS_KEY, secretKey: SECRET_KEY }];
    const identities = [{ name: "node", credentials, actions: ["Read", "Write", "List"] }];
    writeFileSync(join(directory, "s3.json"), JSON.stringify({ identities }));
    const args = [
      ..."server -s3 -dir=. -s3.config=s3.json -ip=127.0.0.1 -ip.bind=127.0.0.1 -master.telemetry=false".split(
        " ",
      ),
      ..."-s3.port.iceberg=0 -master.volumeSizeLimitMB=1024 -volume.max=100 -s3.localSocket=s3.sock -filer.localSocket=filer.sock".split(
        " ",
      ),
      ...PARTS.flatMap((part, at) => [
        `-${part}.port=${ports[at]}`,
        `-${part}.port.grpc=${ports[PARTS.length + at]}`,
      ]),
    ];
    const program = new Program("weed", args, { workingDirectory: directory });
    const statusOf = async (url: string, init?: RequestInit): Promise<number> => {
      program.checkRunning();
      return fetch(url, init).then(
        ({ status }) => status,
        () => 0, // It does not listen yet.
      );
    };
    await until(async () => (await statusOf(`http://127.0.0.1:${ports[0]}/`)) > 0, "SeaweedFS listens");
    // A bucket is a folder of the filer, and its first file makes its volumes.
    const first = `http://127.0.0.1:${ports[1]}/buckets/${BUCKET}/first`;
    await until(
      async () => (await statusOf(first, { method: "PUT", body: "first" })) === 201,
      "SeaweedFS stores files",
    );
    return new S3Server(program, ports[0]!);
  }

  /** Returns a value for `--backup`. */
  urlOf(prefix: string): string {
    return `s3://${BUCKET}/${prefix}?endpoint=http://127.0.0.1:${this.port}`;
  }
}
