import { createDigest } from '../../src/base/hash';

/** The digest of one text, as 32 hex digits. */
export function hashText(text: string): string {
  const digest = createDigest();
  digest.update(text);
  return digest.hex();
}
