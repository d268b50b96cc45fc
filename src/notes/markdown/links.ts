/**
 * Resolves the links in notes to a web page, another note, a bundled scenario or log, a puzzle, or the manual. All
 * other targets are rejected, so a link cannot escape the bundled content.
 */
import { resolvePath } from '../../base/files/relative-path';
import type { Block, Inline } from '../../rpc/messages';

export type LinkTarget =
  | { readonly kind: 'web'; readonly url: string }
  /** `page` is `chapter/page`. `anchor` is '' for the top of the page. */
  | { readonly kind: 'page'; readonly page: string; readonly anchor: string }
  /**
   * `path` is relative to the project root, such as `media/scenarios/ch8/reply-lost.scenario.yaml`. `place` is the raw
   * location fragment (see user/location.ts), or ''.
   */
  | { readonly kind: 'scenario'; readonly path: string; readonly place: string }
  | { readonly kind: 'log'; readonly path: string; readonly place: string }
  | { readonly kind: 'manual'; readonly path: string; readonly anchor: string }
  | { readonly kind: 'puzzle'; readonly id: string };

const NOTES = 'media/notes/';
const SCENARIOS = 'media/scenarios/';
const LOGS = 'media/traces/';
const PUZZLES = 'media/puzzles/';
const MANUAL_PAGE = /^docs\/[\w-]+\.md$/;
const WEB = /^https:\/\/[a-z\d-]+(?:\.[a-z\d-]+)*(?::\d+)?(?:[/?#]\S*)?$/i;
/** Matches a relative path with an optional fragment: no scheme, host, query or leading slash. */
const RELATIVE = /^(?![/\\])[\p{L}\p{N}\-_.~%/ ]*(?:#[^\s#]*)?$/u;
/** Matches `chapter/page`, or the glossary, which is outside the chapters. */
const SEE = /^(?:[a-z\d][\w-]*\/[\w-]+|glossary)$/i;

/** Whether a link is allowed: https, or relative to its page. */
export function isSafeHref(href: string): boolean {
  if (WEB.test(href)) return true;
  const [path = '', fragment = ''] = href.split('#');
  // A run location may contain a colon: `event=lose:1`.
  return (
    href !== '' &&
    RELATIVE.test(href) &&
    safeDecode(path) !== undefined &&
    safeDecode(fragment.replaceAll(':', '')) !== undefined
  );
}

/** Resolves `href` against the page `base` (`chapter/page`). Returns undefined if the target is not allowed. */
export function resolveLink(href: string, base: string): LinkTarget | undefined {
  if (WEB.test(href)) return { kind: 'web', url: href };
  if (!isSafeHref(href) || !SEE.test(base)) return undefined;
  const [path = '', fragment = ''] = href.split('#');
  const anchor = safeDecode(fragment);
  const relative = safeDecode(path);
  if (relative === undefined) return undefined;
  const full = relative === '' ? undefined : resolvePath(`${NOTES}${base}`, relative);
  if (full?.startsWith(SCENARIOS) && full.endsWith('.scenario.yaml'))
    return { kind: 'scenario', path: full, place: fragment };
  if (full?.startsWith(LOGS) && full.endsWith('.log')) return { kind: 'log', path: full, place: fragment };
  const puzzle = full?.startsWith(PUZZLES) ? puzzleIdOf(full) : undefined;
  if (puzzle !== undefined) return { kind: 'puzzle', id: puzzle };
  if (anchor === undefined) return undefined;
  if (relative === '') return { kind: 'page', page: base, anchor };
  if (full !== undefined && MANUAL_PAGE.test(full)) return { kind: 'manual', path: full, anchor };
  if (!full?.startsWith(NOTES) || !full.endsWith('.md')) return undefined;
  const page = full.slice(NOTES.length, -'.md'.length);
  return SEE.test(page) ? { kind: 'page', page, anchor } : undefined;
}

/** Returns the id of a puzzle if the path ends like that of its main scenario: `puzzles/list/list.scenario.yaml`. */
export function puzzleIdOf(path: string): string | undefined {
  return /\/puzzles\/([\w-]+)\/\1\.scenario\.yaml$/.exec(path)?.[1];
}

/** Returns the path of a page, relative to the project root. */
export function pathOfPage(page: string): string {
  return `${NOTES}${page}.md`;
}

/** Returns the raw targets of all links in the blocks, in order. */
export function hrefsOf(blocks: readonly Block[]): string[] {
  return blocks.flatMap((block) => {
    switch (block.kind) {
      case 'heading':
      case 'paragraph':
        return hrefsIn(block.inline);
      case 'list':
        return block.items.flatMap(hrefsOf);
      case 'quote':
        return hrefsOf(block.blocks);
      case 'question':
        return [
          ...hrefsOf(block.ask),
          ...block.choices.flatMap(({ inline }) => hrefsIn(inline)),
          ...hrefsOf(block.answer),
        ];
      case 'table':
        return [...block.head, ...block.rows.flat()].flatMap(hrefsIn);
      case 'code':
      case 'rule':
        return [];
    }
  });
}

function hrefsIn(inline: readonly Inline[]): string[] {
  return inline.flatMap((part) => {
    if (part.kind === 'link') return [part.href, ...hrefsIn(part.inline)];
    return 'inline' in part ? hrefsIn(part.inline) : [];
  });
}

/** Percent-decodes text. Returns undefined if it is malformed or contains characters that are unsafe in a path. */
function safeDecode(text: string): string | undefined {
  try {
    const plain = decodeURIComponent(text);
    return /[\u0000-\u001f\u007f\\:%]/.test(plain) ? undefined : plain;
  } catch {
    return undefined;
  }
}
