/** Converts the content of an incident to the rows of a sequence diagram. */
import { plainLine } from '../plain-text';
import type { NoteRow, Row, SequenceDiagram } from '../rows';
import type { Arrow, Note } from '../statements';
import { withDepartures } from '../view/linked-rows';
import { branchesOfLines } from '../view/row-ranges';
import type { IncidentContent } from './incident-content';
import { partyHeads } from './party-lanes';

export function incidentDiagram({ bars, lines, part, parties, result }: IncidentContent): SequenceDiagram {
  const branches = branchesOfLines(lines);
  const rows = lines.map((line, k): Row => {
    const common = {
      line: k,
      events: line.events,
      paragraphs: line.paragraphs.map(plainLine),
      colour: line.colour ?? '',
      isBackground: false,
      branches: branches[k]!,
      isRinged: k === result?.line,
      // The colour of its arrow or its border already shows a failure.
      hasFailed: false,
      blockLanes: [],
      horizontalText: line.horizontalText && plainLine(line.horizontalText),
      signs: line.signs && { ...line.signs, parts: line.signs.parts?.map(plainLine) },
    };
    if (line.is === 'note') return { ...common, ...noteFields(line, parties.length) };
    const { fate, from, isResponse, send, to } = line;
    const head = fate === 'unknown' ? 'open' : 'filled';
    return { ...common, is: 'arrow', from, to, isResponse, head, send: send!, end: fate === 'lost' ? 'cross' : 'head' };
  });
  const ring = result === undefined || result.line < 0 ? undefined : result;
  return {
    heads: partyHeads(parties),
    hasPresentHeads: false,
    rows: withDepartures(rows, (k) => (lines[k] as Arrow).isSloped === true),
    whole: undefined,
    isOpenEnded: false,
    bars,
    blocks: [],
    bands: [],
    walls: [],
    result: ring && { look: ring.look, isAtCause: false, lines: [ring.line, ring.line + 1], label: ring.line + 1 },
    sentence: result && { text: result.sentence, look: result.look },
    omission: part && `The run is too large for one picture, so this diagram has ${part}`,
  };
}

function noteFields(
  { isResult, lane, sign }: Note,
  count: number,
): Pick<NoteRow, 'is' | 'look' | 'position' | 'bounds' | 'isEffect' | 'lists'> {
  const common = { is: 'note', isEffect: false, lists: [] } as const;
  if (typeof lane !== 'number') return { ...common, look: 'wait', position: (count - 1) / 2, bounds: [-1, count] };
  // The label of the result may cover other lanes, so that it does not move them apart.
  if (isResult === true) return { ...common, look: 'result', position: lane, bounds: [-1, count] };
  return { ...common, look: sign === undefined ? 'plain' : 'departure', position: lane, bounds: [lane - 1, lane + 1] };
}
