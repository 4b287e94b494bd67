import type { JSX } from "preact";
import { SmallButton } from "@lockstep/web/page/controls/buttons.tsx";
import { ConfirmButton } from "@lockstep/web/page/controls/confirm-button.tsx";
import { client } from "@lockstep/web/page/session/session.ts";
import type { SiteContent } from "../../../client/site-content.ts";
import { shrinkPicture } from "./picture-file.ts";
import { changeSite, uploadPicture } from "./site-content.ts";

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
