/** Formats numbers and untrusted text for XML. */
import { isolateRtl } from '../../base/wording/bidi';
import { oneLine } from '../../base/wording/text';

/** Matches the common case of a text that needs no escaping. */
const PLAIN = /^[ !#-%'-;=?-~·…→←▸±−—]*$/;

/** Escapes text content as a single line, and replaces the characters that XML cannot represent. */
export function xmlText(text: string): string {
  if (PLAIN.test(text)) return text;
  return isolateRtl(oneLine(text))
    .replace(/[\ud800-\udbff](?![\udc00-\udfff])|(?<![\ud800-\udbff])[\udc00-\udfff]|[\ufffe\uffff]/g, '\ufffd')
    .replace(/&/g, '&amp;')
    .replace(/</g, '&lt;')
    .replace(/>/g, '&gt;')
    .replace(/"/g, '&quot;');
}

/** Formats a coordinate with at most one decimal. */
export function px(value: number): string {
  return String(Math.round(value * 10) / 10);
}
