// Opens the browser page in which a picture is taken. Pictures use the system font. The shots are sized for Roboto and
// Liberation Mono; on Linux, set FONTCONFIG_FILE to a configuration that maps `system-ui` and `sans` to Roboto.
import { chromium } from 'playwright-core';
import { chromiumArgs, ensureChromium } from '../vscode/ensure-chromium.mjs';

/** The scale keeps text sharp on a high-density screen, within the size limit of the VSIX. */
const SCALE = 1.5;
const PAGE_DEFAULTS = { colorScheme: 'light', reducedMotion: 'reduce', deviceScaleFactor: SCALE };
const RENDER_ARGS = [
  // An emulated scale alone leaves seams between adjacent boxes.
  `--force-device-scale-factor=${SCALE}`,
  // Hinting and subpixel colours distort text in a scaled picture.
  '--font-render-hinting=none',
  '--disable-lcd-text',
];

/** Calls `use` with a new page, and closes the browser afterwards. */
export async function withPage(options, use) {
  const browser = await chromium.launch({ executablePath: ensureChromium(), args: [...chromiumArgs, ...RENDER_ARGS] });
  try {
    await use(await browser.newPage({ ...PAGE_DEFAULTS, ...options }));
  } finally {
    await browser.close();
  }
}
