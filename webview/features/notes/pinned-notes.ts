/** Renders the text and the target of a note. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import { truncatedLine } from '../../../src/base/wording/text';
import type { PinnedNote } from '../../../src/rpc/messages';
import { emit } from '../../ui/emit';
import { withWholeNames } from '../../ui/text/whole-names';
import { stepLabel } from '../../ui/step-label';
import { renderBlocks } from './note-blocks';

/** Returns a short description of a note's target. */
export function describeNoteTarget({ event, until, lane, was }: PinnedNote): string {
  if (was !== undefined) return `was ${truncatedLine(was, 80)}`;
  if (lane !== undefined) return `lifeline ${truncatedLine(lane, 40)}`;
  if (event < 0) return 'on the whole run';
  return until === undefined ? stepLabel(event) : `${stepLabel(event)} to ${stepLabel(until)}`;
}

/** `source` is the element that emits the event of a link. */
export function noteText({ blocks, text }: PinnedNote, source: HTMLElement): TemplateResult | TemplateResult[] {
  if (blocks === undefined) return html`<p>${withWholeNames(text ?? '')}</p>`;
  return renderBlocks(blocks, {
    text: withWholeNames,
    onLink: (href) => emit(source, 'open-link', { href, base: '' }),
  });
}
