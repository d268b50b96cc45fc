/** `faultline explain`: selects the explanation for the kind of input. */
import { clusterLogsOf } from '../../trace/cluster/report';
import { JSON_OPTION } from '../command';
import type { Command } from '../command';
import { findInput } from '../input';
import { EXIT, reportError } from '../io';
import { PATTERNS_OPTION } from '../log-patterns';
import { explainLogs } from './explain-logs';
import { SCENARIO_OPTIONS, explainScenario, namesScenario } from './explain-scenario';
import { SPAN_OPTIONS, explainSpans, readExplainInput } from './explain-spans';

export const explain: Command = {
  name: 'explain',
  usage: 'explain FILE… [--step N] [--trace ID] [--span ID] [--against FILE] [--patterns FILE] [--json]',
  summary: 'Explain why a scenario fails and what prevents it, or what failed in a recorded trace.',
  details: [
    'FILE is a scenario, or has spans, for example from OpenTelemetry, Jaeger or Zipkin.',
    'For the logs of a cluster, FILE is their folder. The result lists the leaders and the failovers.',
    'The exit status is 0 also if there are findings.',
  ],
  options: [...SCENARIO_OPTIONS, ...SPAN_OPTIONS, PATTERNS_OPTION, JSON_OPTION],
  files: { min: 1, max: Infinity, what: 'FILE' },
  async run(args, io) {
    const isScenario = namesScenario(args);
    const misplaced = (isScenario ? SPAN_OPTIONS : SCENARIO_OPTIONS).find(({ name }) => args.has(name));
    if (misplaced !== undefined && (isScenario || 'path' in findInput(args.files[0]!))) {
      reportError(io, `--${misplaced.name} is for ${isScenario ? 'recorded traces' : 'scenarios'} only`);
      return EXIT.wrongInput;
    }
    if (isScenario) return explainScenario(args, io);
    const input = await readExplainInput(args, io);
    if (input === undefined) return EXIT.wrongInput;
    const logs = clusterLogsOf(input.reader.trace);
    return logs === undefined ? explainSpans(input, args, io) : explainLogs(input, logs, args, io);
  },
};
