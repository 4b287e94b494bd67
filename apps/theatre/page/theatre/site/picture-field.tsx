import type { JSX } from "preact";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import type { SiteContent } from "../../../client/site-content.ts";
import { changeSite, uploadPicture } from "./site-content.ts";
import { pictureBytesMax } from "@lockstep/domain/ticketing/ticketing-limits";

interface PictureFieldProps {
  readonly label: string;
  readonly topic: "logo" | "poster";
  readonly production: string;
  /** Public address of the picture. */
  readonly path: string;
  readonly content: SiteContent;
}

/** Shows a logo or poster, and stores another one as soon as it is chosen. */
export function PictureField({ label, topic, production, path, content }: PictureFieldProps): JSX.Element {
  const item = { topic, production };
  const [tag, folderTag] = [content.shown[topic][""], content.folder[topic][""]];
  const choose = (input: HTMLInputElement): void => {
    const [file] = input.files!;
    if (file !== undefined) {
      changeSite(production, async () => uploadPicture(item, await shrinkPicture(file, topic)));
    }
    input.value = "";
  };
  const reset = (): void =>
    changeSite(production, () => client.peek()!.command("ticketing.reset-site-item", item));
  const remove = (): void => changeSite(production, () => uploadPicture(item, new Uint8Array(0)));
  return (
    <div class="picture-field">
      {tag === undefined ? <span /> : <img src={`${path}?v=${tag}`} alt={`Current ${topic}`} />}
      <div class="form-column">
        <label class="text-area">
          <span>{label}</span>
          <input type="file" accept="image/*" onChange={({ currentTarget }) => choose(currentTarget)} />
        </label>
        <p class="button-row">
          {tag !== undefined && (
            <ConfirmButton
              text={`Remove the ${topic}`}
              question="Remove it?"
              onConfirm={folderTag === undefined ? reset : remove}
            />
          )}
          {folderTag !== undefined && folderTag !== tag && (
            <SmallButton onClick={reset}>Use the folder’s {topic}</SmallButton>
          )}
        </p>
      </div>
    </div>
  );
}

/** Longest side in pixels. Tickets and emails carry the logo, so it is small; PNG keeps its transparency. */
const FORMATS = {
  logo: { type: "image/png", sideMax: 400 },
  poster: { type: "image/jpeg", sideMax: 1_200 },
} as const;
const QUALITY = 0.82;

/** Converts any picture that the browser shows, such as a photo from a camera, into one that the log takes. */
async function shrinkPicture(file: File, use: keyof typeof FORMATS): Promise<Uint8Array> {
  const { type, sideMax } = FORMATS[use];
  const image = await imageOf(file);
  const fitting = sideMax / Math.max(image.width, image.height);
  for (let scale = file.type === "image/svg+xml" ? fitting : Math.min(1, fitting); ; scale *= 0.8) {
    const [width, height] = [image.width, image.height].map((side) => Math.max(1, Math.round(side * scale)));
    const canvas = Object.assign(document.createElement("canvas"), { width, height });
    const context = canvas.getContext("2d")!;
    context.fillStyle = type === "image/jpeg" ? "white" : "transparent";
    context.fillRect(0, 0, canvas.width, canvas.height);
    context.imageSmoothingQuality = "high";
    context.drawImage(image, 0, 0, canvas.width, canvas.height);
    const blob = await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, type, QUALITY));
    if (blob!.size <= pictureBytesMax) return new Uint8Array(await blob!.arrayBuffer());
  }
}

/** The page's content security policy allows pictures from `data:` addresses, but not from `blob:`. */
function imageOf(file: File): Promise<HTMLImageElement> {
  return new Promise((resolve, reject) => {
    const [reader, image] = [new FileReader(), new Image()];
    const refuse = (): void =>
      reject(new Error(`${file.name} is not a picture that this browser can read. Try a JPEG or PNG file.`));
    reader.addEventListener("load", () => (image.src = reader.result as string));
    image.addEventListener("load", () => (image.width > 0 ? resolve(image) : refuse()));
    for (const source of [reader, image]) source.addEventListener("error", refuse);
    reader.readAsDataURL(file);
  });
}
