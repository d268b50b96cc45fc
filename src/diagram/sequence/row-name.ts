/** Words a row for a screen reader, with all that its position and its signs show. */
import { shortOrdinal } from '../../base/wording/count';
import type { ArrowRow, CallSigns, NoteRow, SequenceDiagram } from '../content/sequence/rows';
import { branchesWithout } from './layout/frames';

export function rowName(diagram: SequenceDiagram, k: number): string {
  const { rows } = diagram;
  const row = rows[k]!;
  const next = rows[k + 1];
  const ended = row.branches.filter(({ frame }, depth) => next?.branches[depth]?.frame !== frame);
  return [
    ...diagram.walls.filter(({ from }) => from === k).map(({ name }) => name),
    ...branchesWithout(row, rows[k - 1]).map(({ keyword, label }) => `${keyword} ${label}`.trim()),
    row.is === 'arrow' ? arrowName(diagram, row) : noteName(diagram, row),
    ...signNames(row.signs),
    ...ended.toReversed().map(({ keyword }) => `end of ${keyword}`),
  ].join('; ');
}

function signNames({ ordinal, request, time }: CallSigns = {}): string[] {
  return [
    request === undefined ? '' : `request ${request}`,
    ordinal === undefined ? '' : `${shortOrdinal(ordinal)} run`,
    time === undefined ? '' : `at ${time}`,
  ].filter((each) => each !== '');
}

function arrowName(diagram: SequenceDiagram, { departure, end, from, head, paragraphs, remark, to }: ArrowRow): string {
  const facts = [
    paragraphs.join(' '),
    remark,
    departure !== undefined && end === 'head' && 'arrives',
    end === 'envelope' && 'in flight',
    head === 'cross' && 'ends in a cross',
  ];
  return `${laneName(diagram, from)} to ${laneName(diagram, to)}: ${facts.filter(Boolean).join(', ')}`;
}

function noteText(diagram: SequenceDiagram, { edge, events, lists, look, paragraphs, votes }: NoteRow): string {
  if (look === 'point') return `linearization point ${paragraphs[0]}`;
  if (edge !== undefined && paragraphs.length === 0) return `${edge.side} of “${edge.name}”`;
  if (look === 'departure') {
    const arrow = diagram.rows.find((row): row is ArrowRow => row.is === 'arrow' && row.send === events[0]);
    return arrow === undefined ? 'sends a message' : `sends ${arrow.paragraphs[0]} to ${laneName(diagram, arrow.to)}`;
  }
  return [...paragraphs, ...lists.map((list) => list.text), ...(votes ? [votes.name] : [])].join('; ');
}

function noteName(diagram: SequenceDiagram, row: NoteRow): string {
  const { lastLane, look, position } = row;
  const text = noteText(diagram, row);
  if (look === 'result') return `Result: ${text}`;
  if (look === 'wall' || look === 'network' || look === 'wait') return text;
  const lanes = lastLane === undefined ? [position] : [position, lastLane];
  return `${lanes.map((lane) => laneName(diagram, lane)).join(' and ')}: ${text}`;
}

function laneName({ heads }: SequenceDiagram, lane: number): string {
  return heads[lane]!.name.join(' ');
}
