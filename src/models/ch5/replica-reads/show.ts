/** Figures and labels of reads from replicas. */
import type { Show } from '../../../kernel/api/show';
import { READ_WRITE_CAPTIONS } from '../../parts/captions';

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
  captions: [
    { sends: 'Write', say: 'writes {key} = “{value}” to {$receivers}' },
    { sends: 'Read', where: { atLeast: 0 }, say: 'reads “{key}” from {$receivers}' },
    { sends: 'Read', say: 'reads “{key}” from {$receivers}, at position {atLeast} or later' },
    { sends: 'Value', where: { value: null }, say: 'returns no value' },
    { sends: 'Value', say: 'returns “{value}”' },
    { sends: 'Remember', say: 'stores the position {position} in {$receivers}' },
    { sends: 'Recall', say: 'asks {$receivers} for the last position of {user}' },
    { sends: 'Position', say: 'returns the position {position}' },
    { field: 'held', say: 'holds the read until it reaches position {added.last.atLeast}' },
    { field: 'log', where: { $type: 'Write' }, say: 'stores “{log.last.value}”' },
    { field: 'log', say: 'applies “{log.last.value}”' },
    ...READ_WRITE_CAPTIONS,
  ],
};
