/** `faultline explain`: selects the explanation for the kind of input. */
import { JSON_OPTION } from '../command';
import type { Command } from '../command';
import { SPAN_OPTIONS, explainSpans } from './explain-spans';

export const explain: Command = {
  name: 'explain',
  usage: 'explain FILE [--trace ID] [--against FILE] [--json]',
  summary: 'Explain a recorded trace: where the time went, and what failed.',
  details: [
    'FILE has spans, for example from OpenTelemetry, Jaeger or Zipkin.',
    'The exit status is 0 also if there are findings.',
  ],
  options: [...SPAN_OPTIONS, JSON_OPTION],
  files: { min: 1, max: 1, what: 'FILE' },
  async run(args, io) {
    return explainSpans(args, io);
  },
};
