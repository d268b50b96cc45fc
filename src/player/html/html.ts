/** Small pieces of markup. Their arguments are plain text. */
import { inlineSpans } from '../../base/markdown/inline-markup';
import { px } from '../../formats/svg/xml';
import { htmlText } from '../../notes/markdown/html-text';
import type { Html } from '../deck';

const BYTES_PER_CALL = 0x8000;

export function paragraphHtml(text: string): Html {
  return text === '' ? '' : `<p>${htmlText(text)}</p>`;
}

/** Renders the *emphasis* and `code` in a lesson's text. */
export function markupHtml(source: string): Html {
  const spans = inlineSpans(source).map(({ kind, text }) => {
    if (kind === 'text') return htmlText(text);
    return kind === 'code' ? `<code>${htmlText(text)}</code>` : `<em>${htmlText(text)}</em>`;
  });
  return spans.join('');
}

/** Renders the lines of a report. An item starts with `- ` or is indented, and the line before a list is its heading. */
export function reportHtml(lines: readonly string[]): Html {
  const isItem = (line = ''): boolean => /^(?:- | {2})/.test(line);
  return lines
    .map((line, k) => {
      if (!isItem(line)) return isItem(lines[k + 1]) ? `<p><b>${htmlText(line)}</b></p>` : paragraphHtml(line);
      return `${isItem(lines[k - 1]) ? '' : '<ul>'}<li>${htmlText(line.slice(2))}</li>${isItem(lines[k + 1]) ? '' : '</ul>'}`;
    })
    .join('');
}

/** `name` must need no escaping. */
export function svgHtml(name: string, widthPx: number, heightPx: number, content: Html): Html {
  return `<svg class="p-picture" role="img" aria-label="${name}" viewBox="0 0 ${px(widthPx)} ${px(heightPx)}">${content}</svg>`;
}

/** A global of every runtime, which the types of the core do not declare. */
declare function btoa(binary: string): string;

export function base64Of(bytes: Uint8Array): string {
  let binary = '';
  // A spread would iterate over the bytes, which is several times as slow.
  for (let at = 0; at < bytes.length; at += BYTES_PER_CALL)
    binary += Reflect.apply(String.fromCharCode, undefined, bytes.subarray(at, at + BYTES_PER_CALL)) as string;
  return btoa(binary);
}
