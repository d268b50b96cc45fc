/** The text that a screen reader gets for the current step. It says nothing that the screen hides. */
import { bylineOf } from '../../src/base/byline';
import { truncatedLine } from '../../src/base/text';
import { foldLabel } from '../../src/diagram/content/fold-labels';
import { describeSpan } from '../../src/diagram/timeline/annotations';
import type { Block, Inline, PinnedNote } from '../../src/rpc/messages';
import { votesAndVerdict } from '../features/checks/spoken-verdict';
import { deferredNotes, notesOfStep } from '../features/notes/pinned-notes';
import { currentCaption, omittedSentences, stepSentence } from '../store/steps/step-caption';
import type { Run, Store } from '../store/store';

const MAX_NOTE_CHARS = 500;

export function stepAnnouncement(store: Store, run: Run, { hasPosition }: { readonly hasPosition: boolean }): string {
  const opening = hasPosition ? stepSentence(store, run) : currentCaption(store, run);
  const notes = [...deferredNotes(store, run), ...notesOfStep(store, run)].flatMap((note) =>
    note.text ? spokenNote(note) : [],
  );
  // The parts that follow start with a full stop.
  const sentences = [opening, ...omittedSentences(store, run), ...notes].join(' ').replace(/\.$/, '');
  return `${sentences}${currentFold(store, run)}${votesAndVerdict(store, run)}${currentSpan(store, run)}`;
}

function spokenNote(note: PinnedNote): string {
  const { author, blocks, text = '' } = note;
  const lead = author ? `Note by ${author}` : (bylineOf(note) ?? 'Note');
  const spoken = truncatedLine(blocks === undefined ? text : spokenBlocks(blocks), MAX_NOTE_CHARS);
  return `${lead}: ${withFullStop(spoken)}`;
}

/** A full stop makes a screen reader pause, so that a list item or a note does not run into the next one. */
function withFullStop(text: string): string {
  return text === '' || /[.!?…:;,][”"»)]?$/.test(text) ? text : `${text}.`;
}

function spokenBlocks(blocks: readonly Block[]): string {
  return blocks.map((block) => withFullStop(spokenBlock(block).trim())).join(' ');
}

function spokenBlock(block: Block): string {
  switch (block.kind) {
    case 'heading':
    case 'paragraph':
      return spokenInline(block.inline);
    case 'code':
      return block.text;
    case 'list':
      return spokenBlocks(block.items.flat());
    case 'quote':
      return spokenBlocks(block.blocks);
    case 'table':
      return [block.head, ...block.rows].map((row) => withFullStop(row.map(spokenInline).join(', '))).join(' ');
    case 'question':
      // The answer is collapsed on the screen.
      return spokenBlocks(block.ask);
    case 'rule':
      return '';
  }
}

function spokenInline(inline: readonly Inline[]): string {
  return inline.map(spokenPart).join('');
}

function spokenPart(part: Inline): string {
  if (part.kind === 'break') return ' ';
  return 'inline' in part ? spokenInline(part.inline) : part.text;
}

function currentFold(store: Store, run: Run): string {
  const fold = store.visible.foldOf(store.step);
  return fold === undefined ? '' : `. Folded, ${foldLabel(run, fold)}`;
}

/** Describes the selected span, whose name and duration the timeline shows only visually. */
function currentSpan({ spanSelection, step }: Store, { explanation, seenBy }: Run): string {
  const spans = spanSelection?.spans ?? [explanation?.spanOfEvent[step] ?? -1];
  if (explanation === undefined || seenBy !== undefined || spans[0]! < 0) return '';
  const subject = spans.length === 1 ? 'Span' : `First of ${spans.length} selected spans`;
  return `. ${subject}: ${describeSpan(explanation, spans[0]!)}`;
}
