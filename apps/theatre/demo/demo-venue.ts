import type { ServedBrand } from "@lockstep/gateway/brand";
import { readVenue, type Venue } from "../site/venue.ts";
import { DEMO_SITE_PATH } from "./demo.ts";
import { posters } from "./posters.ts";

const PRODUCTIONS = new Map([
  [
    "A Midsummer Night's Dream",
    {
      poster: posters.dream,
      text: "By William Shakespeare. Four lovers run away into a wood, where the fairies are at war and a weaver is rehearsing a play. By morning, nobody loves whom they did at dusk.\n\nTwo hours and 30 minutes, with one interval.",
    },
  ],
  [
    "Twelfth Night",
    {
      poster: posters.twelfthNight,
      text: "By William Shakespeare. Shipwrecked Viola dresses as a man and woos a countess for the duke whom she loves herself. Then her twin brother comes ashore.\n\nTwo hours and 40 minutes, with one interval.",
    },
  ],
  [
    "The Tempest",
    {
      poster: posters.tempest,
      text: "By William Shakespeare. A storm wrecks a king’s ship on an island, where the duke he once betrayed has waited twelve years.\n\nTwo hours and 20 minutes, with one interval.",
    },
  ],
]);

/** Returns the venue of the demo's site. It is code, not a folder, so that it is wherever the compiled demo is. */
export function demoVenue(brand: ServedBrand = { name: "Demo Theatre" }): Venue {
  return {
    ...readVenue(undefined, brand),
    home: DEMO_SITE_PATH,
    welcome: "This theatre is a demo. Buy any seat: no money moves.",
    terms: "This is a demo. It asks for no card, and approves every payment.",
    links: [
      { text: "Box office", url: "/#office" },
      { text: "Emails to guests", url: "/staff/mails" },
    ],
    descriptionOf(show) {
      const text = PRODUCTIONS.get(show)?.text;
      return text === undefined ? {} : { "": text };
    },
    pictureOf(show) {
      const poster = PRODUCTIONS.get(show)?.poster;
      if (poster === undefined) return undefined;
      return { type: "image/svg+xml", tag: `demo-${poster.length}`, read: async () => Buffer.from(poster) };
    },
  };
}
