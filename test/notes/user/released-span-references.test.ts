/**
 * The notes, remarks, links and pictures that 0.14.0 stored for each event and span of a few traces. Their clocks,
 * responses or labels have been corrected since, so their events differ.
 */
import { describe, expect, it } from 'vitest';
import { spanOf } from '../../../src/host/notes/pictures/recording-settings';
import { eventAt } from '../../../src/notes/remarks/event-address';
import { locate, parseRunLocation } from '../../../src/notes/user/location';
import { parseNotesFile } from '../../../src/notes/user/notes-file';
import { inSpanTrace } from '../../../src/player/run/executions';
import { pinReaderNotes } from '../../../src/workspace/runs/reader-notes';
import { filePartOf } from '../../../src/trace/file-parts';
import { spanAtEvent } from '../../../src/trace/span-report/event-span';
import { explainedOf } from '../../../src/trace/span-report/explained';
import { fixture, open } from '../../formats/drawn';

interface Stored {
  readonly file: string;
  /** The id of the span that 0.14.0 selected. */
  readonly span: string;
  readonly note?: string;
  readonly remark?: string;
  readonly link?: string;
  readonly subtree?: [string, number];
}

const STORED = new TextDecoder()
  .decode(fixture('released-spans/references-0.14.0.jsonl'))
  .trim()
  .split('\n')
  .map((line) => JSON.parse(line) as Stored);

describe.each([...new Set(STORED.map(({ file }) => file))])('in %s', (file) => {
  const stored = STORED.filter((each) => each.file === file);
  const events = stored.filter(({ note }) => note !== undefined);

  it.each(['corrected', 'recorded'] as const)('each reference keeps its span with %s times', (times) => {
    const { trace } = open(fixture(`released-spans/${file}`), { times });
    const { explanation, detail } = explainedOf(trace)!;
    const idAt = (event: number): string => (event < 0 ? 'none' : detail(spanAtEvent(trace, explanation, event)).id);
    const linked = (fragment: string): number => {
      const parsed = parseRunLocation(fragment);
      const found = parsed.ok ? locate(parsed.place, trace) : parsed;
      return found.ok ? found.event : -1;
    };
    const { notes } = parseNotesFile(events.map(({ note }) => `## A step <!-- ${note!} -->\n\nWhy?\n\n`).join(''));
    const expected = events.map(({ span }) => span);
    expect(pinReaderNotes(notes, trace, []).map(({ event }) => idAt(event))).toEqual(expected);
    expect(events.map(({ remark }) => idAt(eventAt(trace, remark!)))).toEqual(expected);
    expect(events.map(({ link }) => idAt(linked(link!)))).toEqual(expected);
    const pictures = stored.filter(({ subtree }) => subtree !== undefined);
    expect(pictures.map(({ subtree }) => detail(spanOf(trace, subtree!)).id)).toEqual(pictures.map(({ span }) => span));
  });
});

describe('a note without a trace ID', () => {
  /** Returns the ids of the note's span in the first two traces of a file. */
  function spansOfNote(file: string, location: string): string[] {
    const { notes } = parseNotesFile(`## A step <!-- ${location} -->\n\nWhy?\n`);
    return [1, 2].flatMap((execution) => {
      const { trace } = open(fixture(`spans/${file}`), { execution });
      const { explanation, detail } = explainedOf(trace)!;
      const { event } = pinReaderNotes(notes, trace, [])[0]!;
      return event < 0 ? [] : detail(spanAtEvent(trace, explanation, event)).id;
    });
  }

  it.each([
    ['orders-a', '8f26d6fe2a3dafd8'],
    ['orders-b', '52c29455d0f0554f'],
  ])('keeps its span on %s in a batch that 0.14.0 drew as one trace', (sender, span) => {
    const location = `At the first send of \`"send orders"\` from ${sender} to packing`;
    expect(spansOfNote('batch.otlp.jsonl', location)).toEqual([span]);
  });

  it('finds its span when an export selects another request of the batch', () => {
    const { trace } = open(fixture('spans/batch.otlp.jsonl'));
    const { notes } = parseNotesFile('## At the first send from orders-a to packing\n\nWhy?\n');
    const loaded = { trace, notes: pinReaderNotes(notes, trace, []), missing: [], problems: [] };
    expect(loaded.notes[0]!.event).toBe(-1);
    const other = inSpanTrace(loaded, filePartOf(trace)!.identityOf!(2)!);
    const { explanation, detail } = explainedOf(other.trace)!;
    expect(detail(spanAtEvent(other.trace, explanation, other.notes[0]!.event)).id).toBe('8f26d6fe2a3dafd8');
  });

  it('has no step among unrelated traces', () => {
    expect(spansOfNote('two.jaeger.json', 'At the first begin on compose with name compose')).toEqual([]);
  });
});
