/** The options for a recording. They are apart from the readers, which a command does not load for a scenario. */
import type { Args, Option } from '../args';

export const TRACE_OPTION: Option = {
  name: 'trace',
  value: 'ID',
  summary: 'The trace of a file with spans. Default: the worst one, by its failures and then by its duration.',
};

export const FOLLOW_OPTION: Option = {
  name: 'follow',
  value: 'IDENTIFIER',
  summary: 'The requests of a file with spans that record an identifier, such as "order 116".',
};

/** Returns an error message if another option also selects what `--follow` selects. */
export function followError(args: Args): string | undefined {
  const other = ['trace', 'execution', 'span', 'tree', 'against'].find((name) => args.has(name));
  return args.has('follow') && other !== undefined ? `--follow cannot be used with --${other}` : undefined;
}

export const DURATION_UNIT_OPTION: Option = {
  name: 'duration-unit',
  value: 'UNIT',
  choices: ['ns', 'us', 'ms', 's'],
  summary: 'The unit of the durations in rows of spans, if the file does not name it: ns, us, ms or s.',
};

export const PATTERNS_OPTION: Option = {
  name: 'patterns',
  value: 'FILE',
  repeatable: true,
  summary: 'For the logs of a cluster: a pattern file. Default: the files *.log-patterns.yaml beside the logs.',
};

export const SPAN_OPTIONS: readonly Option[] = [
  TRACE_OPTION,
  FOLLOW_OPTION,
  {
    name: 'span',
    value: 'ID',
    summary: 'Explain only this span and its descendants, and list the requests that overlap its statement.',
  },
  {
    name: 'tree',
    summary: 'Print the spans as a tree that is unfolded at the first finding. --all unfolds every row.',
  },
  { name: 'against', value: 'FILE', summary: 'Compare the time breakdown with that of a trace in this file.' },
];
