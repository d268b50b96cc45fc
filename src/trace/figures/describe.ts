/** The text equivalent of a figure, for screen readers and tooltips. */
import { countText } from '../../base/wording/count';
import type { Box, BoxesData, CellsData, FigureData, FigureHead, Heading, RangesData, SpreadData } from './data';

/** Maximum number of ranges that are listed one by one. */
const MAX_LISTED = 16;

/** Returns one sentence for each row of the figure. */
export function describeFigure(data: FigureData): readonly string[] {
  const lines = linesOf(data);
  return [...(lines.length === 0 ? ['No values yet'] : lines), ...(data.omitted ? [`Not shown: ${data.omitted}`] : [])];
}

/** `put 1 (term 1, committed)` */
export function describeBoxes(boxes: readonly Box[], { words }: Pick<FigureHead, 'words'>): string {
  return boxes
    .map(({ text, look, note, lock }) => {
      const facts = [
        note,
        look === 'plain' ? '' : words[look],
        lock === undefined ? '' : `locked${lock === '' ? '' : ` by ${lock}`}`,
      ].filter((fact) => fact !== undefined && fact !== '');
      return facts.length === 0 ? text : `${text} (${facts.join(', ')})`;
    })
    .join(', ');
}

export function binText({ min, max }: SpreadData['bins'][number]): string {
  return min === max ? min : `${min} to ${max}`;
}

export function percentText(share: number): string {
  const percent = 100 * share;
  return `${percent > 0 && (percent < 10 || percent > 99) ? Number(percent.toFixed(1)) : Math.round(percent)} %`;
}

function linesOf(data: FigureData): readonly string[] {
  switch (data.is) {
    case 'boxes':
      return boxesLines(data);
    case 'cells':
      return cellsLines(data);
    case 'ranges':
      return rangesLines(data);
    case 'bars':
      return [
        ...data.bars.map(
          ({ name, text, value, limit }) =>
            `${name}: ${text}${limit !== undefined && value > limit ? ', above the line' : ''}`,
        ),
        ...(data.limitText === undefined ? [] : [`The line is the ${data.limitText}`]),
      ];
    case 'spread':
      return spreadLines(data);
  }
}

function nameOf({ name, detail = '' }: Heading): string {
  return detail === '' ? name : name === '' ? detail : `${name} (${detail})`;
}

function boxesLines(data: BoxesData): readonly string[] {
  return data.rows.map((row) => {
    const { boxes, length, from = 0, marks = [] } = row;
    const total = length > boxes.length || from > 0 ? [`${length} in total`] : [];
    const entries =
      boxes.length === 0
        ? []
        : [`${from > 0 ? `from position ${from + data.first}: ` : ''}${describeBoxes(boxes, data)}`];
    const parts = [...entries, ...total, ...marks.map(({ word, at }) => `${word} ${at}`)];
    return `${nameOf(row)}: ${entries.length + total.length === 0 ? 'empty' : parts.join('; ')}`;
  });
}

function cellsLines(data: CellsData): readonly string[] {
  if (data.history !== undefined)
    return [
      `${nameOf(data.columns[0]!)}: ${data.history.map(({ text, note }) => `${text}${note ? ` from ${note}` : ''}`).join(', then ')}`,
    ];
  if (data.keys.length === 0) return [];
  return data.columns.map((column) => {
    const cells = data.keys.map((key, k) => `${key} = ${describeBoxes(column.cells[k]!, data) || 'no value'}`);
    return `${nameOf(column)}: ${cells.join('; ')}`;
  });
}

function rangesLines({ rows, moved, ring, words }: RangesData): readonly string[] {
  const lines = rows.map((row) => {
    const { segments } = row;
    if (!ring && segments.length <= MAX_LISTED)
      return `${nameOf(row)}: ${segments.map(({ label, owner, stale }) => `${label || 'start'} on ${owner}${stale ? ` (${words.lost})` : ''}`).join(', ')}`;
    const shares = new Map<string, number>();
    segments.forEach(({ owner, to }, k) =>
      shares.set(owner, (shares.get(owner) ?? 0) + to - (segments[k - 1]?.to ?? 0)),
    );
    return `${nameOf(row)}: ${[...shares].map(([owner, share]) => `${owner} owns ${percentText(share)}`).join(', ')}`;
  });
  return moved === undefined ? lines : [...lines, `${percentText(moved.share)} moved, from ${moved.from.join(', ')}`];
}

function spreadLines({ lines, bins }: SpreadData): readonly string[] {
  return lines.map(({ label, counts, current }) => {
    const runs = counts.reduce((sum, count) => sum + count, 0);
    const parts = counts.flatMap((count, bin) =>
      count === 0 && bin !== current
        ? []
        : [
            `${percentText(count / Math.max(1, runs))} at ${binText(bins[bin]!)}${bin === current ? ' (this run)' : ''}`,
          ],
    );
    return `${label}, ${countText(runs, 'run')}: ${parts.join(', ')}`;
  });
}
