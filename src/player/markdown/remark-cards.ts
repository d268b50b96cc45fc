/** Turns the remarks below an inserted scenario into the cards of its page. */
import { eventAt } from '../../notes/remarks/event-address';
import { UNSIGNED, insertionsIn } from '../../notes/remarks/inserted-remarks';
import type { InsertedRemark } from '../../notes/remarks/inserted-remarks';
import { pinRemarks } from '../../notes/remarks/letters';
import { damageWarnings, missingEventWarning, placesOf } from '../../notes/remarks/places';
import { picturePath } from '../../notes/user/picture-path';
import type { Block } from '../../rpc/messages';
import type { Trace } from '../../trace/trace';
import type { Note, Page } from '../deck';
import { blocksHtml } from '../html/blocks-html';
import type { Targets } from '../html/blocks-html';
import type { Leaf } from '../../notes/markdown/leaves';
import type { MarkdownSource } from './markdown-source';
import type { RunReference } from './outline';

export interface RemarkCards {
  cardsOf(reference: RunReference, trace: Trace): Note[];
  /** Records which cards a finished page has. A truncated run lacks its later ones. */
  recordPage(page: Page): void;
  /** Whether a page already shows the remark of a leaf as a card. */
  isShown(leaf: Leaf): boolean;
}

type Quote = readonly Block[];

export function createRemarkCards(
  {
    markdown,
    leaves,
    pictures,
    linesOf,
    includesLine,
  }: Pick<MarkdownSource, 'markdown' | 'leaves' | 'pictures' | 'linesOf' | 'includesLine'>,
  targets: Targets,
  warn: (warning: string) => void,
): RemarkCards {
  const insertions = insertionsIn(markdown);
  const markers = new Map([...pictures].map(([src, picture]) => [picturePath(src), picture.marker]));
  const places = placesOf(insertions, (path) => markers.get(path));
  const quotes = new Map<Note, Quote>();
  const shown = new Set<Quote | undefined>();
  for (const warning of damageWarnings(insertions.remarks.filter(({ line }) => includesLine(line)))) warn(warning);

  return {
    cardsOf(reference, trace) {
      const cards: Note[] = [];
      const remarks = pinRemarks(remarksOf(reference), trace);
      for (const remark of remarks) {
        const { author = UNSIGNED, comment, event, letter } = remark;
        const quote = quoteOf(remark);
        if (comment === undefined || quote === undefined) continue;
        if (letter !== undefined && event < 0) warn(missingEventWarning(remark));
        const until = event < 0 ? -1 : eventAt(trace, comment.address, 'until');
        const html = `<div class="p-card">${blocksHtml(quote, targets)}</div>`;
        cards.push({ event, ...(until > event && { until }), html, byline: author, letter });
        quotes.set(cards.at(-1)!, quote);
      }
      return cards;
    },
    recordPage({ run }) {
      for (const note of run?.notes ?? []) shown.add(quotes.get(note));
    },
    isShown: ({ path }) => path.some(({ quote }) => quote !== undefined && shown.has(quote)),
  };

  function remarksOf(reference: RunReference): readonly InsertedRemark[] {
    const lines = reference.source && linesOf(reference.source);
    if (reference.kind !== 'picture' || lines === undefined) return [];
    const isHere = ({ line }: { readonly line: number }): boolean => line >= lines.start && line < lines.end;
    return places.find((place) => place.run === reference.marker.run && place.pictures.some(isHere))?.remarks ?? [];
  }

  /** Returns undefined for a remark that the export omits or folds. */
  function quoteOf({ line }: InsertedRemark): Quote | undefined {
    return leaves.find(({ block }) => linesOf(block)?.start === line)?.path.findLast(({ quote }) => quote)?.quote;
  }
}
