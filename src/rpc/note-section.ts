/** Selects the chapter section that accompanies an event, and the paragraph that represents it. */
import type { Block, PinnedNote } from './messages';
import type { FaultSection, RunSections } from './run-sections';

export type SectionNote = Pick<PinnedNote, 'event' | 'see' | 'was'>;

/** The events of a step. An ending is about the whole run, so it has no event of its own. */
export type SectionPlace = readonly number[] | 'ending';

/**
 * Returns the chapter note of a step, in every view. It is the first of these:
 * 1. the author's section for this step;
 * 2. the section on a fault of the user that occurs in this step;
 * 3. the author's latest section, or else the first one, except in a user's own scenario of a bundled model;
 * 4. the subject of the run.
 */
export function sectionOfStep(
  notes: readonly SectionNote[],
  sections: RunSections | undefined,
  place: SectionPlace,
): string | undefined {
  const events = place === 'ending' ? [] : place;
  const last = place === 'ending' ? Infinity : Math.max(-1, ...place);
  const linking = notes.filter(({ see }) => see !== undefined);
  const pinned = linking.filter(({ was }) => was === undefined).sort((a, b) => a.event - b.event);
  const ofStep = pinned.findLast(({ event }) => events.includes(event));
  const fault = ownFaults(sections).find(({ event }) => events.includes(event));
  const latest = pinned.findLast(({ event }) => event <= last);
  const looksAhead = sections === undefined || sections.bundledFaults !== undefined;
  const first = looksAhead ? (pinned[0] ?? linking[0]) : undefined;
  return (ofStep ?? fault ?? latest ?? first)?.see ?? sections?.subject;
}

/** Returns the faults that the user wrote or added. */
export function ownFaults(sections: RunSections | undefined): FaultSection[] {
  const { faults = [], bundledFaults = [] } = sections ?? {};
  return faults.filter(({ key }) => !bundledFaults.includes(key));
}

/** Returns the first paragraph of a section, or no block. An ellipsis replaces a list or formula that it introduces. */
export function leadOf(blocks: readonly Block[]): Block[] {
  const lead = blocks.filter((block) => block.kind === 'paragraph').find((block) => !isScenarioList(block));
  if (lead === undefined) return [];
  const last = lead.inline.at(-1);
  const isContinued = last?.kind === 'text' && last.text.endsWith(':');
  return [isContinued ? { ...lead, inline: [...lead.inline, { kind: 'text', text: '\u00A0…' }] } : lead];
}

export function isScenarioList(block: Block): boolean {
  if (block.kind !== 'paragraph') return false;
  const [first] = block.inline;
  return first?.kind === 'text' && /^Scenarios?:/.test(first.text);
}

/** A “Try it” paragraph needs the keys and the files of the editor, so an export omits it. */
export function isEditorExercise(block: Block): boolean {
  const first = block.kind === 'paragraph' ? block.inline[0] : undefined;
  const lead = first?.kind === 'strong' ? first.inline[0] : undefined;
  return lead?.kind === 'text' && lead.text.startsWith('Try it');
}
