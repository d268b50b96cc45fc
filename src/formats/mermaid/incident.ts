/** Writes an incident as Mermaid text. If that is too long, it keeps the rows around the result. */
import { grouped } from '../../base/wording/count';
import type { PinnedText } from '../../diagram/content/sequence/notes/margin-notes';
import type { SequencePart } from '../../diagram/content/sequence/selection';
import { incidentContent } from '../../diagram/content/sequence/spans/incident-content';
import { incidentOfPart } from '../../diagram/content/sequence/spans/incident-part';
import { incidentStatements } from '../../diagram/content/sequence/spans/incident-statements';
import { isLine } from '../../diagram/content/sequence/statements';
import type { Scene } from '../../diagram/scene/scene';
import { MERMAID_MAX_CHARS } from '../../diagram/sequence-layout';
import { titleOf } from '../../trace/span-report/report';
import type { WriteOptions } from '../format';
import { fittedSource } from './syntax/fit-source';

interface IncidentSource {
  readonly source: string;
  /** The events of each message and note. */
  readonly lines: readonly (readonly number[])[];
}

export function incidentSource(
  scene: Scene,
  options: SequencePart & Pick<WriteOptions, 'onTruncated'>,
  notes: readonly PinnedText[],
  maxChars: number,
): IncidentSource {
  const explanation = scene.explanation!;
  const part = { ...options, incident: incidentOfPart(scene.columns, scene.info.header, explanation, options) };
  for (let maxLines: number | undefined; ;) {
    const content = incidentContent(scene, explanation, part, maxLines);
    const remark =
      content.part && `Mermaid accepts ${grouped(MERMAID_MAX_CHARS)} characters, so this diagram has ${content.part}`;
    const shown = new Set(content.lines.flatMap(({ events }) => events));
    const pinned = remark
      ? [{ event: -1, text: remark }, ...notes.filter(({ event }) => event < 0 || shown.has(event))]
      : notes;
    const printed = incidentStatements(content, titleOf(explanation), pinned);
    const source = fittedSource(printed, remark ? printed.statements.slice(0, 1) : [], undefined);
    if (source.length <= maxChars || maxLines === 1) {
      if (remark) options.onTruncated?.(remark);
      return { source, lines: printed.statements.filter(isLine).map(({ events }) => events) };
    }
    maxLines = Math.max(
      1,
      Math.floor((0.9 * Math.min(maxLines ?? Infinity, content.lines.length) * maxChars) / source.length),
    );
  }
}
