/** Figures and labels of reads from replicas. */
import type { Show } from '../../../kernel/api/show';

export const show: Show = {
  figures: [
    {
      is: 'boxes',
      title: 'Logs',
      role: ['leader', 'follower'],
      list: 'log',
      say: '{value}',
      words: { safe: 'applied' },
    },
  ],
  violations: { 'after “': 'after reading “', 'reads ': 'the client reads ' },
  says: [
    { event: 'invoke', where: { f: 'put' }, say: 'writes “{value}”' },
    { event: 'invoke', where: { f: 'get' }, say: 'reads {key}' },
    { event: 'return', where: { f: 'get', status: 'ok', result: null }, say: 'reads nothing' },
    { event: 'return', say: 'reads “{result}”' },
    { field: 'held', say: 'waits for position {added.last.atLeast}', story: true },
    { field: 'held', where: { 'removed.length': 1 }, say: 'releases the read' },
    { field: 'held', say: 'releases {removed.length} reads' },
    { sends: 'Write', say: 'Write {key} = “{value}”' },
    { sends: 'Written', say: 'ok, position {position}' },
    { sends: 'Replicate', say: 'Replicate “{value}”' },
    { sends: 'Resume', say: 'Resume after position {after}' },
    { sends: 'Read', where: { atLeast: 0 }, say: 'Read {key}' },
    { sends: 'Read', say: 'Read {key}, position ≥ {atLeast}' },
    { sends: 'Value', where: { value: null }, say: 'no value' },
    { sends: 'Value', say: '“{value}”' },
    { sends: 'Remember', say: 'store position {position}' },
    { sends: 'Recall', say: 'position of {user}?' },
    { sends: 'Position', say: 'position {position}' },
    { timer: 'timeout', say: 'request timed out', story: true },
    { timer: 'gap', say: 'detects a gap in its log', story: true },
  ],
};
