/** Draws a poster as SVG: some shapes above the title. */
export const posterOf = (title: string, ground: string, ink: string, shapes: string): string =>
  `<svg xmlns="http://www.w3.org/2000/svg" width="800" height="1000" viewBox="0 0 400 500">
    <rect width="400" height="500" fill="${ground}"/>${shapes}
    <text x="200" y="452" fill="${ink}" font-family="Georgia, serif" font-size="29" letter-spacing="3" text-anchor="middle">${title.toUpperCase()}</text>
  </svg>`;

const disc = (x: number, y: number, radius: number, fill: string): string =>
  `<circle cx="${x}" cy="${y}" r="${radius}" fill="${fill}"/>`;

const wave = (y: number, fill: string): string =>
  `<path d="M0 ${y}q50-70 100 0t100 0 100 0 100 0V500H0z" fill="${fill}"/>`;

const firs = (y: number, shift: number, fill: string): string =>
  `<path d="M${shift} ${y}${"l45-130 45 130".repeat(6)}V500H${shift}z" fill="${fill}"/>`;

const fireflies = Array.from({ length: 26 }, (_, nth) =>
  disc((nth * 151) % 400, 20 + ((nth * nth * 37) % 350), 1.5 + (nth % 3), "#f4d58d"),
).join("");

/** One of the twins, with a smile or its opposite. */
const mask = (x: number, tilt: number, fill: string, smile: number): string =>
  `<g transform="translate(${x} 205) rotate(${tilt})">
    <path d="M-78-105q78 30 156 0v95c0 75-45 125-78 125S-78 65-78-10z" fill="${fill}"/>
    <path d="M-54-30q20-24 40 0-20 12-40 0M14-30q20-24 40 0-20 12-40 0M-34 ${52 - smile / 4}q34 ${smile} 68 0-34 ${smile / 3}-68 0" fill="#3b1226"/>
  </g>`;

/** Posters of the demo's shows. */
export const posters: Readonly<Record<"dream" | "twelfthNight" | "tempest", string>> = {
  dream: posterOf(
    "Midsummer",
    "#33307a",
    "#f4d58d",
    disc(200, 140, 85, "#f6efe0") +
      disc(235, 120, 75, "#33307a") +
      firs(385, -70, "#1d3a4a") +
      firs(440, -25, "#0b1a20") +
      fireflies,
  ),
  twelfthNight: posterOf(
    "Twelfth Night",
    "#6d1f3f",
    "#f6efe0",
    mask(270, 14, "#e2a33a", -44) + mask(135, -14, "#f6efe0", 52),
  ),
  tempest: posterOf(
    "The Tempest",
    "#dfe9e6",
    "#fff",
    disc(290, 130, 62, "#e2a33a") + wave(230, "#5c9ea6") + wave(290, "#2b6b7f") + wave(350, "#12364d"),
  ),
};
