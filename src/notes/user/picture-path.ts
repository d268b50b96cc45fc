/** Recognizes the image links of inserted diagrams. It has no runtime imports, because it is loaded on activation. */
import type { Token } from 'markdown-it';

export const PICTURE_SUFFIX = '.faultline.svg';

/** Returns the path of an image if it may be an inserted diagram. */
export function picturePath(src: string): string | undefined {
  return src.endsWith(PICTURE_SUFFIX) ? localPath(src) : undefined;
}

export function picturePathOf(image: Token): string | undefined {
  // VS Code rewrites `src` of a cached token for the webview, and keeps the original in `data-src`.
  return picturePath(String(image.attrGet('data-src') ?? image.attrGet('src') ?? ''));
}

/** Returns undefined for a URL. */
export function localPath(src: string): string | undefined {
  return /^(?:[a-z][\w+.-]*:|\/\/)/i.test(src) ? undefined : decodePath(src);
}

export function decodePath(path: string): string | undefined {
  try {
    return decodeURIComponent(path);
  } catch {
    return undefined;
  }
}
