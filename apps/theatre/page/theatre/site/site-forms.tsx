import type { JSX } from "preact";
import type { ShowFeed } from "../../box-office/show-feed.ts";
import { siteHome } from "../../venue-brand.ts";
import { PictureField } from "./picture-field.tsx";
import { loaded, useSiteContent } from "./site-content.ts";
import { TextsForm, type TextTopic } from "./texts-form.tsx";

const OF_VENUE: readonly TextTopic[] = [
  { topic: "name", label: "Venue name" },
  { topic: "address", label: "Address" },
  { topic: "colour", label: "Button colour" },
  { topic: "headerColour", label: "Header colour" },
  { topic: "welcome", label: "Welcome text, above the programme", rows: 2 },
  { topic: "terms", label: "Terms of sale, in the cart and on tickets", rows: 6 },
];
const OF_PRODUCTION: readonly TextTopic[] = [
  { topic: "description", label: "Description (an empty line starts a paragraph)", rows: 8 },
];

/** Name, logo, colours and terms of the venue. */
export function VenueForm(): JSX.Element {
  const content = useSiteContent("");
  if (typeof content !== "object") return <p>{content}</p>;
  return (
    <>
      <PictureField label="Logo" topic="logo" production="" path="/logo" content={content} />
      <TextsForm topics={OF_VENUE} production="" content={content} />
    </>
  );
}

/** Header of the site as guests see it, and the files of the folder that it cannot use. */
export function VenuePreview(): JSX.Element | null {
  const content = loaded.value?.content;
  if (typeof content !== "object") return null;
  const { name, logo, colour, headerColour } = content.shown;
  return (
    <div class="form-column site-preview">
      <p style={{ borderColor: colour[""], background: headerColour[""] }}>
        {logo[""] !== undefined && <img src={`/logo?v=${logo[""]}`} alt="" />}
        <b style={{ color: `lch(from ${headerColour[""]!} calc((49.44 - l) * infinity) 0 0)` }}>{name[""]}</b>
      </p>
      <a href={siteHome.value ?? "/"} target="_blank">
        Open the site
      </a>
      {content.problems.length > 0 && <h2 class="warning">Check these files in the venue’s folder</h2>}
      {content.problems.length > 0 && (
        <ul class="plain-list">
          {content.problems.map((problem) => (
            <li key={problem}>{problem}</li>
          ))}
        </ul>
      )}
    </div>
  );
}

/** Description and poster, which all shows with one name share. */
export function ProductionForm({ feed: { show } }: { readonly feed: ShowFeed }): JSX.Element {
  const { name, showId } = show;
  const content = useSiteContent(name);
  if (typeof content !== "object") return <p>{content}</p>;
  return (
    <>
      <p class="dim">All dates of “{name}” share these.</p>
      <PictureField
        label="Poster, best in portrait format 4:5"
        topic="poster"
        production={name}
        path={`/shows/${showId}/picture`}
        content={content}
      />
      <TextsForm topics={OF_PRODUCTION} production={name} content={content} />
    </>
  );
}
