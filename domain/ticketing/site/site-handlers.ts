import { type Context, Role } from "../../contract/context.ts";
import { utf8Length } from "../../contract/values/text.ts";
import { pictureBytesMax, picturePartBytesMax, siteBytesMax } from "../ticketing-limits.ts";
import { type Decoder, encoders, RejectionCode, SiteTopic } from "../ticketing-messages.ts";
import { pictureTypeOf } from "./picture-type.ts";
import { type ItemName, keyOf, roomOf, type SiteItem } from "./site-content.ts";
import type { Office } from "../office/office.ts";

const listMax = 100;
const uploadsMax = 16;
const partsMax = 2 * Math.ceil(pictureBytesMax / picturePartBytesMax);
/** Part of the room that organisers may fill; the rest is kept for operators. */
const organisersShare = 0.75;

const OF_PRODUCTIONS: readonly SiteTopic[] = [SiteTopic.Description, SiteTopic.Poster];
const PICTURES: readonly SiteTopic[] = [SiteTopic.Logo, SiteTopic.Poster];
const TRANSLATED: readonly SiteTopic[] = [SiteTopic.Welcome, SiteTopic.Terms, SiteTopic.Description];
const COLOURS: readonly SiteTopic[] = [SiteTopic.Colour, SiteTopic.HeaderColour];

/** Stores the texts and pictures of the public site, so that all nodes and every backup have them. Cold path. */
export class SiteHandlers {
  constructor(private readonly office: Pick<Office, "site" | "shows" | "permissions">) {}

  onSetSiteText(command: Decoder<"SetSiteText">, context: Context): void {
    const { text, ...name } = command.toObject();
    if (!this.mayChange(name, context)) return;
    if (PICTURES.includes(name.topic)) return context.reject(RejectionCode.SiteTopicMismatch);
    if (!suits(name.topic, text)) return context.reject(RejectionCode.BadSiteText);
    this.store({ ...name, text, totalBytes: utf8Length(text), parts: [] }, context);
  }

  onUploadSitePicture(command: Decoder<"UploadSitePicture">, context: Context): void {
    const { topic, production, totalBytes, offsetBytes, part } = command.toObject();
    const { site } = this.office;
    const { principalId } = context;
    const name = { topic, language: "", production };
    if (!this.mayChange(name, context)) return;
    if (!PICTURES.includes(topic)) return context.reject(RejectionCode.SiteTopicMismatch);
    if (totalBytes > pictureBytesMax) return context.reject(RejectionCode.LimitReached, pictureBytesMax);
    const begun = offsetBytes === 0 ? undefined : site.uploads.get(principalId);
    const isSame = begun !== undefined && keyOf(begun) === keyOf(name) && begun.totalBytes === totalBytes;
    const expected = isSame ? begun.receivedBytes : 0;
    const receivedBytes = offsetBytes + part.length;
    if (offsetBytes !== expected || receivedBytes > totalBytes || begun?.parts.length === partsMax) {
      return context.reject(RejectionCode.PartOutOfOrder, expected);
    }
    if (offsetBytes === 0 && totalBytes > 0 && pictureTypeOf(part) === undefined) {
      return context.reject(RejectionCode.NotAPicture);
    }
    const parts = totalBytes === 0 ? [] : [...(begun?.parts ?? []), { bytes: Uint8Array.from(part) }];
    const item = { ...name, text: "", totalBytes, parts };
    if (receivedBytes === totalBytes) {
      if (this.store(item, context)) site.uploads.delete(principalId);
      return;
    }
    if (begun === undefined) site.uploads.delete(principalId);
    const revision = begun?.revision ?? ++site.lastRevision;
    site.uploads.set(principalId, { ...item, revision, principalId, receivedBytes });
    if (site.uploads.size > uploadsMax) site.uploads.delete(site.uploads.keys().next().value!);
    new encoders.SiteChanged().reply(context).isComplete = false;
  }

  onResetSiteItem(command: Decoder<"ResetSiteItem">, context: Context): void {
    const name = command.toObject();
    if (!this.mayChange(name, context)) return;
    this.office.site.remove(name);
    this.office.site.lastRevision++;
    new encoders.SiteChanged().reply(context).isComplete = true;
  }

  onSiteItems(query: Decoder<"SiteItems">, context: Context): void {
    const { afterRevision = 0 } = query.toObject();
    const later = [...this.office.site.byRevision.values()].filter(
      ({ revision }) => revision > afterRevision,
    );
    new encoders.SiteItemList().reply(context).set({
      isLast: later.length <= listMax,
      items: later.slice(0, listMax).map(({ revision, topic, parts, language, production }) => {
        return { revision, topic, partCount: parts.length, language, production };
      }),
    });
  }

  onSiteItem({ revision, partIndex }: Decoder<"SiteItem">, context: Context): void {
    const item = this.office.site.byRevision.get(revision);
    if (item === undefined) return context.reject(RejectionCode.UnknownSiteItem, revision);
    const part = item.parts[partIndex]?.bytes ?? new Uint8Array(0);
    new encoders.SiteItemDetails().reply(context).set({ revision, text: item.text, part });
  }

  /**
   * Rejects the command unless the item can exist and the caller may change it. All shows with one name share their
   * description and poster, so an organiser must run them all.
   */
  private mayChange({ topic, language, production }: ItemName, context: Context): boolean {
    const { shows, permissions } = this.office;
    const named = [...shows.values()].filter(({ terms }) => terms.name === production);
    const isOrganiser = named.length > 0 && named.every((show) => permissions.mayRun(show, context));
    const isLanguage = TRANSLATED.includes(topic) && /^[a-z]{2,3}(-[A-Za-z0-9]{2,8}){0,2}$/.test(language);
    if (!isOperator(context) && !(isOrganiser && OF_PRODUCTIONS.includes(topic))) {
      context.reject(RejectionCode.Forbidden);
    } else if (OF_PRODUCTIONS.includes(topic) === (production === "") || (language !== "" && !isLanguage)) {
      context.reject(RejectionCode.SiteTopicMismatch);
    } else return true;
    return false;
  }

  /** Stores an item and answers. If room is scarce, the oldest items of productions without a show give way. */
  private store(item: Omit<SiteItem, "revision">, context: Context): boolean {
    const { site, shows } = this.office;
    const bytesMax = isOperator(context) ? siteBytesMax : siteBytesMax * organisersShare;
    const replaced = site.byName.get(keyOf(item));
    const addedBytes = roomOf(item) - (replaced === undefined ? 0 : roomOf(replaced));
    let missingBytes = addedBytes > 0 ? site.usedBytes + addedBytes - bytesMax : 0;
    const needed = new Set(["", item.production, ...Array.from(shows.values(), ({ terms }) => terms.name)]);
    const evicted: SiteItem[] = [];
    for (const old of site.byRevision.values()) {
      if (missingBytes <= 0) break;
      if (needed.has(old.production)) continue;
      evicted.push(old);
      missingBytes -= roomOf(old);
    }
    if (missingBytes > 0) {
      context.reject(RejectionCode.LimitReached, bytesMax);
      return false;
    }
    for (const old of evicted) site.remove(old);
    site.store({ ...item, revision: ++site.lastRevision });
    new encoders.SiteChanged().reply(context).isComplete = true;
    return true;
  }
}

const isOperator = ({ roles }: Context): boolean => (roles & Role.Operator) !== 0;

function suits(topic: SiteTopic, text: string): boolean {
  if (COLOURS.includes(topic)) return /^#[0-9a-fA-F]{6}$/.test(text);
  if (TRANSLATED.includes(topic)) return true;
  const isLine = text.length <= 200 && !/\p{Cc}/u.test(text);
  return isLine && (topic !== SiteTopic.Name || text.trim() !== "");
}
