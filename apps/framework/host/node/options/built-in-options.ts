/**
 * Values of the options that every application has (node-features.ts). They are not merged into `NodeOptions` by their
 * features, because a program must see them without importing those.
 */
export interface BuiltInOptions {
  /** NATS servers that keep the log (features/jetstream/log-address.ts); undefined if the nodes keep it. */
  readonly log?: string | undefined;
  /** Directory of the public site, for an application that has one. */
  readonly site?: string | undefined;
  /** Server for emails (features/email/mail-server.ts); undefined to keep them in the outbox. */
  readonly mail?: string | undefined;
  /** File with the password for that server. */
  readonly mailPasswordFile?: string | undefined;
  /** Sender of emails; undefined for the user of the server. */
  readonly mailFrom?: string | undefined;
  /** Issuer of the OpenID Connect provider, where people sign in. */
  readonly openid?: string | undefined;
  /** Name of this client at the provider. */
  readonly openidClient?: string | undefined;
  /** File with the client's secret. */
  readonly openidSecretFile?: string | undefined;
  /** PostgreSQL database, or stream of a NATS server, that receives all events. */
  readonly publish?: string | undefined;
  readonly publishPasswordFile?: string | undefined;
  readonly publishSkipAfter?: number | undefined;
  /** Place of the continuous backup (features/backup/backup-address.ts). */
  readonly backup?: string | undefined;
  /** File with the key that encrypts it. */
  readonly backupKeyFile?: string | undefined;
  /** Its retention period. */
  readonly backupDays?: number | undefined;
  readonly demo: boolean;
}
