import { type Application, hasKeys } from "./application.ts";
import type { Feature } from "./feature.ts";
import { parseBackupAddress } from "./features/backup/backup-address.ts";
import { startDemoProgram } from "./features/demo/demo-program.ts";
import { parseMailServer } from "./features/email/mail-server.ts";
import { parseLogAddress } from "./features/jetstream/log-address.ts";
import { withoutSecrets } from "./features/secret-arguments.ts";
import { isPostgresUrl, parsePostgresUrl } from "./features/publish/postgres/postgres-address.ts";
import { parseStreamAddress } from "./features/publish/stream-address.ts";
import { parseIssuer } from "./features/sign-in/provider-options.ts";
import { withEmail } from "./features/sign-in/with-sign-in.ts";
import { fromHome } from "./node/options/home-path.ts";
import { checkedBy, diskSize, integer } from "./node/options/node-option.ts";
import type { NodeOptions } from "./node/options/options.ts";
import { parseOrigins } from "./node/options/origins.ts";
import { checkSiteMounted } from "./node/files/site-note.ts";

/** Lists the features of an application's nodes. The host's core reaches features only through this file. */
export function featuresOf(application: Application): Feature[] {
  return [...builtInFeaturesOf(application), ...(application.features ?? [])];
}

/** Lists the features that every application has, in the order of their options in `--help`, and of their routes. */
export function builtInFeaturesOf(application: Application): Feature[] {
  return [demo, effects, past, backup, jetstream, site, mail, signIn, publish].map((make) =>
    make(application),
  );
}

/** Takes the secrets out of this process's arguments, before anything quotes them or passes them on. @throws CodedError */
export function hideSecretArguments(): void {
  process.argv = withoutSecrets(process.argv, process.env);
}

const demo = (application: Application): Feature => ({
  name: "demo",
  options: [
    {
      flags: "--no-demo",
      help: "begin a real log, which never gets demo data or simulated money; on a demo's log, stop its bots and simulators",
      isHidden: application.demo === undefined,
    },
  ],
  start: async (setup) => (await import("./features/demo/node-demo.ts")).demoHooks(setup),
  onLocalCluster: (options) => startDemoProgram(application, options),
});

const effects = (): Feature => ({
  name: "effects",
  start: async (setup) => (await import("./features/effects/node-effects.ts")).effectHooks(setup),
});

const past = ({ projections }: Application): Feature => ({
  name: "past",
  apiGroups: [
    ...(projections === undefined
      ? []
      : [{ title: "Rejections", requests: { "history.rejections": "Find out why a command was rejected" } }]),
    {
      title: "Look into the past",
      section: "operators",
      requests: {
        past: "Get the range of the log",
        "past.actions": "List the audit trail",
        "past.:position": "Get a command and its changes",
        "past.:position.:service.:query": "Query a past state",
      },
    },
  ],
  options: [
    {
      flags: "--no-history",
      help: "keep no history: this node answers no queries about the past, such as statements",
      isHidden: projections === undefined,
    },
    {
      flags: "--history-size <size>",
      help: "size limit of the history, such as 20G, or 10% of the disk; its oldest rows are removed first",
      parse: diskSize,
      isHidden: projections === undefined,
    },
  ],
  async start({ application, options }) {
    const { pastRoutes } = await import("./history/time-machine/past-routes.ts");
    return { addRoutes: (app) => app.register(pastRoutes(application, options)) };
  },
});

const backup = (): Feature => ({
  name: "backup",
  options: [
    {
      flags: "--backup <url>",
      help: "back up continuously to s3://bucket/prefix, or to a directory that all nodes share",
      parse: checkedBy(parseBackupAddress),
      shared: "value",
    },
    {
      flags: "--backup-key-file <path>",
      help: "file with the key that encrypts the backup; or set LOCKSTEP_BACKUP_KEY",
      parse: fromHome,
      check: checkBackup,
    },
    {
      flags: "--backup-days <days>",
      help: "how far back the backup can be restored; default: 30",
      parse: integer(1, 36_500),
      shared: "value",
      check: checkBackup,
    },
  ],
  async start(setup) {
    const url = setup.options.backup;
    return url === undefined
      ? {}
      : (await import("./features/backup/backup-hooks.ts")).backupHooks(setup, url);
  },
});

const jetstream = ({ name }: Application): Feature => ({
  name: "jetstream",
  options: [
    {
      flags: "--log <url>",
      help: "keep the log on NATS servers with JetStream, instead of on a majority of the nodes: nats://host:4222; log in with LOCKSTEP_NATS_CREDS_FILE, _NKEY_FILE, _TOKEN_FILE, _USER and _PASSWORD_FILE, or _CERT_FILE and _KEY_FILE",
      parse: checkedBy((text) => parseLogAddress(text, name)),
      check: checkNodeCount,
    },
  ],
  start: async (setup) => (await import("./features/jetstream/log-hooks.ts")).logHooks(setup),
});

const site = (application: Application): Feature => ({
  name: "site",
  options: [
    {
      flags: "--site <directory>",
      help: "serve the public site with the settings, texts and images in this directory",
      parse: fromHome,
      isHidden: application.site === undefined,
      shared: "presence",
      check: () => (application.site ? undefined : `${application.name} has no public site: omit --site`),
    },
  ],
  start: async ({ options, directory, logger }) => {
    if (options.site === undefined) return {};
    checkSiteMounted(options.site, directory, (message) => logger.warn({}, message));
    return { plugins: application.site?.(options.site) ?? [] };
  },
});

const mail = ({ name, mailer }: Application): Feature => ({
  name: "mail",
  options: [
    {
      flags: "--mail <url>",
      help: "SMTP server for outgoing email: smtp://user@mail.example:587, or smtps://; without one, emails wait in production, and else stay in the outbox at /staff/mails",
      parse: checkedBy(parseMailServer),
      isHidden: mailer === undefined,
      shared: "presence",
      check: () => (mailer ? undefined : `${name} sends no emails: omit --mail`),
    },
    {
      flags: "--mail-password-file <path>",
      help: "file with the password for the mail server; or set LOCKSTEP_MAIL_PASSWORD",
      parse: fromHome,
      isHidden: mailer === undefined,
    },
    {
      flags: "--mail-from <address>",
      help: "email address of the sender; default: the user of the mail server",
      isHidden: mailer === undefined,
      shared: "value",
    },
  ],
  start: async (setup) => (await import("./features/email/open-mailer.ts")).mailHooks(setup),
});

const signIn = (application: Application): Feature => ({
  name: "sign-in",
  options: [
    {
      flags: "--public-url <url>",
      help: "public URL of the site, such as https://tickets.example, for links in emails, cookies and sign-in; implies --production",
      parse: (text) => parseOrigins(text)[0],
      implies: { production: true },
      isHidden: !hasKeys(application),
      shared: "value",
    },
    {
      flags: "--openid <issuer>",
      help: "OpenID Connect provider for sign-in: https://login.example",
      parse: parseIssuer,
      isHidden: !hasKeys(application),
      shared: "value",
      check: checkOpenId,
    },
    {
      flags: "--openid-client <id>",
      help: "client id registered with the provider",
      isHidden: !hasKeys(application),
      shared: "value",
      check: checkOpenId,
    },
    {
      flags: "--openid-secret-file <path>",
      help: "file with the client secret; or set LOCKSTEP_OPENID_SECRET",
      parse: fromHome,
      isHidden: !hasKeys(application),
    },
  ],
  start: async (setup) => (await import("./features/sign-in/sign-in-plugin.ts")).signInHooks(setup),
});

const publish = (): Feature => ({
  name: "publish",
  options: [
    {
      flags: "--publish <url>",
      help: "publish every event exactly once to PostgreSQL, postgres://user@host/database, or to a JetStream stream, nats://a:4222,b:4222/lockstep, with the login of --log",
      parse: checkedBy((url) => (isPostgresUrl(url) ? parsePostgresUrl(url) : parseStreamAddress(url))),
      shared: "presence",
    },
    {
      flags: "--publish-password-file <path>",
      help: "file with the password for PostgreSQL; or set PGPASSWORD",
      parse: fromHome,
      check: ({ publish: url = "" }) =>
        isPostgresUrl(url) ? undefined : "--publish-password-file needs --publish postgres://…",
    },
    {
      flags: "--publish-skip-after <position>",
      help: "accept the one gap at which --publish has stopped, by the position that lockstep status names",
      parse: integer(0, Number.MAX_SAFE_INTEGER),
    },
  ],
  start: async (setup) => (await import("./features/publish/node-publisher.ts")).publishHooks(setup),
});

function checkNodeCount({ members, nodes, node }: Partial<NodeOptions>): string | undefined {
  const isAlone = members === undefined && (nodes === undefined ? node !== undefined : nodes === 1);
  return isAlone ? "--log needs two nodes or more: one writes, and another can take over" : undefined;
}

function checkBackup(options: Partial<NodeOptions>): string | undefined {
  return options.backup === undefined
    ? "--backup-key-file and --backup-days need --backup, which says where the backup goes"
    : undefined;
}

function checkOpenId({ openid, openidClient }: Partial<NodeOptions>): string | undefined {
  if (openid !== undefined && openidClient !== undefined) return undefined;
  return "--openid and --openid-client must be used together: the provider, and the client id registered with it";
}

/** Gives a hand-written application with the access service the mailer that sends its sign-in codes. */
export function withSignInMailer(application: Application): Application {
  const lacksMailer = application.features === undefined && application.mailer === undefined;
  return lacksMailer && hasKeys(application) ? withEmail(application) : application;
}
