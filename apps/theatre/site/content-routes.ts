import { join, resolve, sep } from "node:path";
import type { FastifyInstance, FastifyReply } from "fastify";
import { Role } from "@lockstep/domain/contract/context";
import { Problem } from "@lockstep/gateway/problem";
import { staffPages } from "@lockstep/host/features/pages/staff-pages";
import type { GatewayPlugin } from "@lockstep/gateway/gateway-plugin";
import type { SiteContent, SiteValues } from "../client/site-content.ts";
import { unlessInactive } from "./office.ts";
import { PAGE } from "./route-options.ts";
import type { Site } from "./site.ts";
import { type Picture, translated, type Venue } from "./venue.ts";

/** The logo and the posters. */
export function pictureRoutes(app: FastifyInstance, site: Site): void {
  // For the header of the back office, also before the sign-in.
  app.get("/brand.json", PAGE, () => {
    const { name, logo, home } = site.venue;
    return { name, logo: logo && `/logo?v=${logo.tag}`, home };
  });
  app.get("/logo", PAGE, (_request, reply) => sendPicture(reply, site.venue.logo));
  app.get<{ Params: { showId: string } }>("/shows/:showId/picture", PAGE, async ({ params }, reply) => {
    const { show } = await site.programme.performance(Number(params.showId));
    return sendPicture(reply, site.venue.pictureOf(show.name));
  });
}

/** Tells the back office what the site shows now, and what is wrong in this node's folder. */
export function contentRoutes(site: Site, folder: string = "."): GatewayPlugin {
  return async (app) => {
    const withoutFolder = (problem: string): string => problem.replaceAll(join(resolve(folder), sep), "");
    const roles = Role.Operator | Role.Organiser;
    const page = staffPages(app)({
      roles,
      refusal: "Only operators and organisers edit the site.",
      right: "read",
    });
    app.get<{ Querystring: { production?: string } }>("/staff/site", page, async (request, reply) => {
      const production = String(request.query.production ?? "");
      const { liveVenue, programme } = site;
      // A linearizable read waits until this node has applied the edit that the user has just saved.
      await unlessInactive(site.staff.query("ticketing.site-revisions", {}));
      const venue = await liveVenue.refresh();
      const names = (await programme.season()).productions.map(({ name }) => name);
      const strays = venue.filesWithout(names).map((path) => `${path}: no coming show has this name`);
      const isOperator = ((request.principal!.limits ?? request.principal!).roles & Role.Operator) !== 0;
      const content: SiteContent = {
        languages: Array.from(venue.languages.values(), ({ code, name }) => ({ code, name })),
        shown: valuesOf(venue, production),
        folder: valuesOf(liveVenue.folder, production),
        returns: venue.returns,
        problems: isOperator ? [...venue.problems, ...strays].map(withoutFolder) : [],
      };
      return reply.header("cache-control", "no-store").send(content);
    });
  };
}

function valuesOf(venue: Venue, production: string): SiteValues {
  return {
    name: translated(venue.name),
    address: translated(venue.address),
    colour: translated(venue.colour),
    headerColour: translated(venue.headerColour),
    welcome: translated(venue.welcome),
    terms: translated(venue.terms),
    description: venue.descriptionOf(production),
    logo: translated(venue.logo?.tag),
    poster: translated(venue.pictureOf(production)?.tag),
  };
}

async function sendPicture(reply: FastifyReply, picture: Picture | undefined): Promise<FastifyReply> {
  if (picture === undefined) throw new Problem("NOT_FOUND", "There is no such picture.");
  const { query, headers } = reply.request;
  const etag = `"${picture.tag}"`;
  if (headers["if-none-match"] === etag) return reply.code(304).send();
  const content = await picture.read();
  // An address without the tag must show a new picture at once.
  const isTagged = (query as Partial<Record<string, string>>)["v"] === picture.tag;
  return reply
    .type(picture.type)
    .header("etag", etag)
    .header("cache-control", isTagged ? "public, max-age=86400" : "public, no-cache")
    .header("content-security-policy", "default-src 'none'; style-src 'unsafe-inline'") // Drawings have styles.
    .send(content);
}
