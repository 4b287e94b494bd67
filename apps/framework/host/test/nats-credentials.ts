import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { nkeys } from "@nats-io/transport-node";
import { makeDirectory } from "@lockstep/test-kit/processes/program";

export const LOGIN_KINDS = ["password", "token", "nkey", "credentials file", "client certificate"] as const;
export type LoginKind = (typeof LOGIN_KINDS)[number];

export interface Credentials {
  /** Settings of a server that demands TLS, and accepts only these credentials. */
  readonly settings: string;
  /** Values by the end of their variable's name, such as `TOKEN`. */
  readonly values: Readonly<Record<string, string>>;
  /** Text that must appear nowhere. */
  readonly secret: string;
}

type KeyPair = ReturnType<typeof nkeys.createUser>;

/** Issues new credentials of each kind for one NATS server, whose certificate is for 127.0.0.1. */
export class CredentialsIssuer {
  private readonly directory: string = makeDirectory();
  private readonly operator: KeyPair = nkeys.createOperator();
  private readonly account: KeyPair = nkeys.createAccount();
  private readonly system: KeyPair = nkeys.createAccount();
  /** NATS cannot reload a changed operator. */
  private readonly operatorJwt: string = jwtOf(this.operator, this.operator, { type: "operator" });
  private readonly revoked: Record<string, number> = {};
  private server: { CERT: string; KEY: string };
  private count = 0;

  constructor(private readonly serverNames: string = "IP:127.0.0.1") {
    this.server = this.certificate("server", serverNames);
  }

  /** Gives the server a certificate of another authority, which it reads at its next reload. */
  renewAuthority(): void {
    this.server = this.certificate("server", this.serverNames);
  }

  issue(kind: LoginKind): Credentials {
    const secret = `invented-secret-${++this.count}`;
    const user = nkeys.createUser();
    const seed = Buffer.from(user.getSeed()).toString();
    switch (kind) {
      case "password":
        return this.with(`authorization { user: venue${this.count}, password: "${secret}" }`, secret, {
          USER: `venue${this.count}`,
          PASSWORD: secret,
        });
      case "token":
        return this.with(`authorization { token: "${secret}" }`, secret, { TOKEN: secret });
      case "nkey":
        return this.with(`authorization { users: [{ nkey: ${user.getPublicKey()} }] }`, seed, { NKEY: seed });
      case "credentials file": {
        const jwt = jwtOf(user, this.account, { type: "user", subs: -1, data: -1, payload: -1 });
        const CREDS = `${block("NATS USER JWT", jwt)}\n\n${block("USER NKEY SEED", seed)}`;
        const credentials = this.with(this.operatorSettings(), seed, { CREDS });
        this.revoked[user.getPublicKey()] = 2 ** 32; // In the settings of the next credentials.
        return credentials;
      }
      case "client certificate": {
        const name = `client-${this.count}`;
        const values = this.certificate(name, `DNS:${name}`);
        const tls = `ca_file: "${join(this.directory, `${name}.pem`)}", verify_and_map: true`;
        return this.with(
          `authorization { users: [{ user: "${name}" }] }`,
          values.KEY.split("\n")[2]!,
          values,
          tls,
        );
      }
    }
  }

  private with(access: string, secret: string, values: Record<string, string>, tls = ""): Credentials {
    const path = join(this.directory, "server");
    const settings = `tls { cert_file: "${path}.pem", key_file: "${path}.key", timeout: 60, ${tls} }\n${access}`;
    return { settings, secret, values: { ...values, CA: this.server.CERT } };
  }

  private operatorSettings(): string {
    const { operator, account, system } = this;
    const limits = { subs: -1, conn: -1, data: -1, payload: -1, wildcards: true };
    const jetstream = { disk_storage: -1, mem_storage: -1, streams: -1, consumer: -1 };
    const claims = { type: "account", limits: { ...limits, ...jetstream }, revocations: this.revoked };
    return `operator: "${this.operatorJwt}"
      system_account: ${system.getPublicKey()}
      resolver: MEMORY
      resolver_preload {
        ${account.getPublicKey()}: "${jwtOf(account, operator, claims)}"
        ${system.getPublicKey()}: "${jwtOf(system, operator, { type: "account", limits })}"
      }`;
  }

  /** Makes a certificate that is its own authority. */
  private certificate(name: string, names: string): { CERT: string; KEY: string } {
    const path = join(this.directory, name);
    const kind = ["-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:prime256v1", "-nodes"];
    const subject = ["-subj", `/CN=${name}`, "-addext", `subjectAltName=${names}`];
    const files = ["-keyout", `${path}.key`, "-out", `${path}.pem`];
    execFileSync("openssl", ["req", "-x509", ...kind, ...subject, ...files], { stdio: "pipe" });
    return { CERT: readFileSync(`${path}.pem`, "utf8"), KEY: readFileSync(`${path}.key`, "utf8") };
  }
}

/** Writes each value into a file of the directory. @returns the variables that name the files */
export function inFiles({ values }: Credentials, directory: string): Record<string, string> {
  return Object.fromEntries(
    Object.entries(values).map(([name, value]) => {
      writeFileSync(join(directory, name), `${value}\n`);
      return [`LOCKSTEP_NATS_${name}_FILE`, join(directory, name)];
    }),
  );
}

export function inVariables({ values }: Credentials, prefix = "LOCKSTEP_NATS_"): Record<string, string> {
  return Object.fromEntries(Object.entries(values).map(([name, value]) => [prefix + name, value]));
}

function jwtOf(subject: KeyPair, issuer: KeyPair, claims: object): string {
  const iat = Math.floor(Date.now() / 1_000);
  const body = {
    iat,
    iss: issuer.getPublicKey(),
    sub: subject.getPublicKey(),
    nats: { ...claims, version: 2 },
  };
  const parts = [{ typ: "JWT", alg: "ed25519-nkey" }, body];
  const signed = parts.map((part) => Buffer.from(JSON.stringify(part)).toString("base64url")).join(".");
  return `${signed}.${Buffer.from(issuer.sign(Buffer.from(signed))).toString("base64url")}`;
}

function block(title: string, text: string): string {
  return `-----BEGIN ${title}-----\n${text}\n------END ${title}------`;
}
