import type { Page } from "playwright-core";

/** Gives a page a camera that films pictures as a hand holds them: unsteady, a little blurred, before a grey wall. */
export async function addCamera(page: Page): Promise<(picture: Buffer) => Promise<void>> {
  await page.evaluate(`{
    const canvas = Object.assign(document.createElement("canvas"), { width: 1280, height: 720 });
    const context = canvas.getContext("2d");
    let [picture, frame] = [undefined, 0];
    setInterval(() => {
      context.reset();
      context.fillStyle = "#777";
      context.fillRect(0, 0, 1280, 720);
      context.filter = "blur(1px) contrast(0.7)";
      context.translate(640, 360);
      context.rotate(0.2 + 0.02 * (frame++ % 5));
      if (picture) context.drawImage(picture, -200, (-200 * picture.height) / picture.width, 400, (400 * picture.height) / picture.width);
    }, 200);
    navigator.mediaDevices.getUserMedia = async () => canvas.captureStream();
    window.film = async (bytes) => void (picture = await createImageBitmap(new Blob([Uint8Array.from(bytes)])));
  }`);
  return (picture) => page.evaluate(`film(${JSON.stringify([...picture])})`);
}
