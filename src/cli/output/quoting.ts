/** The options `--quote` and `--quote-names`, and the line that counts what an output omits without them. */
import { groupedCountText } from '../../base/wording/count';
import { isQuoted } from '../../sharing/quotations';
import type { Quotation, Quoted } from '../../sharing/quotations';
import type { Args } from '../args';
import { printDiagnostic } from './io';
import type { Io } from './io';

export const QUOTE_OPTIONS = [
  {
    name: 'quote',
    summary: 'For a recording: include its error messages, its log texts and the statement of its first finding.',
  },
  {
    name: 'quote-names',
    summary: 'For a recording: include the whole names of its spans, paths, keys and nodes. They can contain tokens.',
  },
];
export const QUOTE_USAGE = '[--quote] [--quote-names]';

export function quotedByOptions(args: Args): Quoted | undefined {
  if (args.has('quote-names')) return args.has('quote') ? 'all' : 'names';
  return args.has('quote') ? 'texts' : undefined;
}

export function reportOmittedTexts(io: Io, displayPath: string, args: Args, quotations: readonly Quotation[]): void {
  const omitted = quotations.filter((quotation) => !isQuoted(quotedByOptions(args), quotation));
  const names = omitted.filter(({ kind }) => kind === 'name').length;
  const groups = [
    { count: omitted.length - names, noun: 'recorded text', fate: 'omitted', option: '--quote' },
    { count: names, noun: 'name', fate: 'shortened', option: '--quote-names' },
  ].filter(({ count }) => count > 0);
  if (groups.length === 0) return;
  const counts = groups.map(
    ({ count, noun, fate }) => `${groupedCountText(count, noun)} ${count === 1 ? 'is' : 'are'} ${fate}`,
  );
  const [subject, object] = omitted.length === 1 ? ['it', 'it'] : ['they', 'them'];
  const remedy = `To include ${object}, add ${groups.map(({ option }) => option).join(' and ')}.`;
  printDiagnostic(
    io,
    `${displayPath}: notice: ${counts.join(' and ')}, because ${subject} can have private values. ${remedy}`,
  );
}
