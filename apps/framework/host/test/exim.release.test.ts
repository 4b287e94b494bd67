import { chmodSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { freePorts } from "@lockstep/cluster/transport/free-ports";
import { ForgetfulRouter } from "@lockstep/test-kit/processes/forgetful-router";
import { makeCertificate } from "@lockstep/test-kit/processes/load-balancer";
import { Program, stopProcesses } from "@lockstep/test-kit/processes/program";
import { pause } from "@lockstep/test-kit/until";
import { afterAll, beforeAll, expect, onTestFinished, test } from "vitest";
import { SmtpMailer } from "../features/email/smtp-mailer.ts";

const [USER, PASSWORD] = ["office@theatre.example", "p@ss word"];
const HELLO = { to: "ann@example.org", subject: "Hello", text: "Hello" };

let directory: string;
let port: number;

/** Takes emails only after STARTTLS and a login, and leaves them in its queue. */
const configuration = (): string => `
primary_hostname = mail.example
exim_user = ${process.getuid!() || "nobody"}
exim_group = ${process.getgid!() || "nogroup"}
spool_directory = ${directory}/spool
log_file_path = ${directory}/spool/%slog
keep_environment =
local_interfaces = 127.0.0.1
daemon_smtp_ports = ${port}
queue_only
tls_certificate = ${directory}/site.pem
auth_advertise_hosts = \${if def:tls_in_cipher {*}{}}
acl_smtp_mail = sender
acl_smtp_rcpt = recipient

begin acl
sender:
  require authenticated = *
  defer senders = busy@theatre.example
        ratelimit = 2 / 1d / per_mail / $sender_address
        message = Daily message quota exceeded
  accept
recipient:
  deny local_parts = gone
       message = Unknown user
  accept

begin authenticators
plain:
  driver = plaintext
  public_name = PLAIN
  server_prompts = :
  server_condition = \${if and {{eq {$auth2}{${USER}}} {eq {$auth3}{${PASSWORD}}}}}
  server_set_id = $auth2
`;

beforeAll(async () => {
  [directory, [port]] = [mkdtempSync("/tmp/lockstep-exim-"), (await freePorts(1)) as [number]];
  makeCertificate(directory);
  chmodSync(directory, 0o777); // Started by root, Exim becomes nobody, who cannot enter the other tests' folder.
  chmodSync(join(directory, "site.pem"), 0o644);
  const path = join(directory, "exim.conf");
  writeFileSync(path, configuration());
  const exim = new Program("/usr/sbin/exim4", ["-C", path, "-bdf", "-v"]);
  await exim.prints(/daemon started/);
});
afterAll(async () => {
  await stopProcesses();
  rmSync(directory, { recursive: true, force: true });
});

function open({ password = PASSWORD, address = USER, at = port } = {}): SmtpMailer {
  const server = { host: "127.0.0.1", port: at, isTls: false, user: USER, password };
  const mailer = new SmtpMailer(server, { name: "Théâtre", address });
  onTestFinished(() => mailer.close());
  return mailer;
}

/** Reads the envelope, headers and body of an email in the queue. */
function queued(id: string): string {
  const folder = join(directory, "spool/input");
  const read = (name: string): string => readFileSync(join(folder, name), "utf8");
  const head = readdirSync(folder).find((name) => name.endsWith("-H") && read(name).includes(`<${id}@`))!;
  return read(head) + read(head.replace(/H$/, "D"));
}

test("Exim takes an email with an attachment, after STARTTLS and a login", async () => {
  const attachment = { filename: "tickets.pdf", content: "%PDF-1.7", contentType: "application/pdf" };
  await open().send({ ...HELLO, text: "Row C\n.\nSeat 8", attachments: [attachment], id: "tickets-1" });
  const email = queued("tickets-1");
  expect(email).toContain("-received_protocol esmtpsa");
  expect(email).toContain(`-auth_id ${USER}`);
  expect(email).toContain("Row C\n.\nSeat 8");
  expect(email).toContain(btoa(attachment.content));
});

test("an unknown user is given up, and a wrong password is not", async () => {
  await expect(open().send({ ...HELLO, to: "gone@example.org" })).rejects.toMatchObject({
    code: "MAIL_REFUSED",
  });
  await expect(open({ password: "wrong" }).send(HELLO)).rejects.toMatchObject({ code: "EAUTH" });
});

test("a quota that Exim reports with 451 is a sending limit", async () => {
  const mailer = open({ address: "busy@theatre.example" });
  const sendMany = async (): Promise<void> => {
    for (let nth = 0; nth < 5; nth++) {
      await mailer.send(HELLO);
    }
  };
  await expect(sendMany()).rejects.toMatchObject({
    code: "MAIL_LIMIT",
    isBrief: false,
    cause: { responseCode: 451 },
  });
});

test("an email does not wait for a connection that has died while it was idle", async () => {
  const router = await ForgetfulRouter.start(port);
  onTestFinished(() => router.close());
  const mailer = open({ at: router.port });
  await mailer.send(HELLO);
  router.forget();
  await pause(1.5);
  await mailer.send({ ...HELLO, id: "after-the-loss" });
  expect(queued("after-the-loss")).toContain("Subject: Hello");
});
