/** The rules for file names that keep a shared folder usable on Windows, macOS and Linux. */
import { baseName } from './relative-path';

/** Windows treats these names as devices, also with an extension. */
const DEVICE = /^(?:con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[\d¹²³])(?= *(?:\.|$))/i;
const FORBIDDEN_CHARACTER = /[<>:"/\\|?*\p{Cc}]/gu;
/** Windows removes a final dot or space. */
const FORBIDDEN_END = /[. ]$/;

/** Returns a name that every system accepts: `con.notes.md` → `con_.notes.md`, and `why?.svg` → `why_.svg`. */
export function portableName(name: string): string {
  return name.replace(FORBIDDEN_CHARACTER, '_').replace(FORBIDDEN_END, '_').replace(DEVICE, '$&_');
}

/**
 * Returns the reason to refuse a name that the user has typed, if Windows reserves it. Other characters are the user's
 * choice, such as the colons of a timestamp.
 */
export function reservedNameProblem(name: string): string | undefined {
  const device = DEVICE.exec(name)?.[0];
  if (device !== undefined) return `Windows reserves the name “${device}”`;
  return FORBIDDEN_END.test(name) ? 'Windows allows no dot or space at the end of a name' : undefined;
}

/** Returns the form in which NTFS and APFS compare paths: without case, and composed (NFC). */
export function foldedPath(path: string): string {
  // The lower case of “Σ” depends on the next letter.
  return path.toLowerCase().replaceAll('ς', 'σ').normalize();
}

/** Whether a file is the metadata that macOS stores beside `NAME` as `._NAME`, on a USB stick or in an archive. */
export function isAppleDouble(path: string): boolean {
  return path.includes('._') && baseName(path).startsWith('._');
}
