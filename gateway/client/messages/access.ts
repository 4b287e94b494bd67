import type { ApiOf, JsonNamesOf, JsonOf } from "@lockstep/domain/contract/wire/json/api-types";
import type { accessContract } from "@lockstep/domain/access/access-contract";

type Contract = typeof accessContract;

/** All requests and channels by path. */
export interface Api extends ApiOf<Contract> {}

export type IdentityKind = JsonNamesOf<Contract, "IdentityKind">;
export type KeyRights = JsonNamesOf<Contract, "KeyRights">;
export type Roles = JsonNamesOf<Contract, "Roles">;

export interface CreatePrincipal extends JsonOf<Contract, "CreatePrincipal"> {}
export interface SignUp extends JsonOf<Contract, "SignUp"> {}
export interface AddUser extends JsonOf<Contract, "AddUser"> {}
export interface ChangePrincipal extends JsonOf<Contract, "ChangePrincipal"> {}
export interface CreateApiKey extends JsonOf<Contract, "CreateApiKey"> {}
export interface RevokeApiKey extends JsonOf<Contract, "RevokeApiKey"> {}
export interface RevokeAllApiKeys extends JsonOf<Contract, "RevokeAllApiKeys"> {}
export interface LinkIdentity extends JsonOf<Contract, "LinkIdentity"> {}
export interface UnlinkIdentity extends JsonOf<Contract, "UnlinkIdentity"> {}
export interface BeginBrowserSession extends JsonOf<Contract, "BeginBrowserSession"> {}
export interface EndBrowserSession extends JsonOf<Contract, "EndBrowserSession"> {}
export interface EndBrowserSessions extends JsonOf<Contract, "EndBrowserSessions"> {}
export interface OpenFixSession extends JsonOf<Contract, "OpenFixSession"> {}
export interface RecordFixReports extends JsonOf<Contract, "RecordFixReports"> {}

export interface Principal extends JsonOf<Contract, "Principal"> {}
export interface PrincipalBySubject extends JsonOf<Contract, "PrincipalBySubject"> {}
export interface ApiKey extends JsonOf<Contract, "ApiKey"> {}
export interface Principals extends JsonOf<Contract, "Principals"> {}
export interface ApiKeys extends JsonOf<Contract, "ApiKeys"> {}
export interface Identity extends JsonOf<Contract, "Identity"> {}
export interface Identities extends JsonOf<Contract, "Identities"> {}
export interface BrowserSession extends JsonOf<Contract, "BrowserSession"> {}
export interface FixReports extends JsonOf<Contract, "FixReports"> {}

export interface PrincipalStored extends JsonOf<Contract, "PrincipalStored"> {}
export interface ApiKeyStored extends JsonOf<Contract, "ApiKeyStored"> {}
export interface ApiKeysRevoked extends JsonOf<Contract, "ApiKeysRevoked"> {}
export interface PrincipalDetails extends JsonOf<Contract, "PrincipalDetails"> {}
export interface ApiKeyDetails extends JsonOf<Contract, "ApiKeyDetails"> {}
export interface PrincipalList extends JsonOf<Contract, "PrincipalList"> {}
export interface ApiKeyList extends JsonOf<Contract, "ApiKeyList"> {}
export interface IdentityStored extends JsonOf<Contract, "IdentityStored"> {}
export interface BrowserSessionsEnded extends JsonOf<Contract, "BrowserSessionsEnded"> {}
export interface LimitApiKey extends JsonOf<Contract, "LimitApiKey"> {}
export interface IdentityDetails extends JsonOf<Contract, "IdentityDetails"> {}
export interface IdentityList extends JsonOf<Contract, "IdentityList"> {}
export interface BrowserSessionDetails extends JsonOf<Contract, "BrowserSessionDetails"> {}
export interface FixSessionReopened extends JsonOf<Contract, "FixSessionReopened"> {}
export interface FixSessionState extends JsonOf<Contract, "FixSessionState"> {}
export interface FixReportsRecorded extends JsonOf<Contract, "FixReportsRecorded"> {}
export interface FixReportList extends JsonOf<Contract, "FixReportList"> {}

export interface PrincipalChanged extends JsonOf<Contract, "PrincipalChanged"> {}
export interface ApiKeyChanged extends JsonOf<Contract, "ApiKeyChanged"> {}
export interface IdentityChanged extends JsonOf<Contract, "IdentityChanged"> {}
export interface BrowserSessionEnded extends JsonOf<Contract, "BrowserSessionEnded"> {}

export interface ErasePrincipal extends JsonOf<Contract, "ErasePrincipal"> {}
export interface SetNoticeAddress extends JsonOf<Contract, "SetNoticeAddress"> {}
export interface NoticeAddresses extends JsonOf<Contract, "NoticeAddresses"> {}
export interface NoticeRecipients extends JsonOf<Contract, "NoticeRecipients"> {}
export interface NoticeAddressList extends JsonOf<Contract, "NoticeAddressList"> {}

export interface SetIdempotencyRate extends JsonOf<Contract, "SetIdempotencyRate"> {}
export interface IdempotencyRateSet extends JsonOf<Contract, "IdempotencyRateSet"> {}
