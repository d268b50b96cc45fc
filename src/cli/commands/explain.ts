/** `faultline explain`: selects the explanation for the kind of input. */
import { JSON_OPTION } from '../command';
import type { Command } from '../command';
import { findInput, namesScenario } from '../inputs/input';
import { inputError } from '../output/io';
import { ALL_OPTION } from '../output/paged';
import { SCENARIO_OPTIONS, SCENARIO_USAGE } from '../inputs/read-scenarios';
import { namesScenarioFolder } from '../inputs/scenario-beside';
import { STEP_OPTION, explainScenario } from './explain-scenario';
import { DURATION_UNIT_OPTION, PATTERNS_OPTION, SPAN_OPTIONS } from '../inputs/recording-options';

export const explain: Command = {
  name: 'explain',
  usage: `explain FILE… ${SCENARIO_USAGE} [--step N] [--trace ID] [--follow IDENTIFIER] [--span ID] [--tree] [--against FILE] [--patterns FILE] [--all] [--json]`,
  details: [
    'FILE is a scenario, or has spans, for example from OpenTelemetry, Jaeger or Zipkin.',
    'For the logs of a cluster, FILE is their folder. The result lists the leaders and the failovers.',
    '',
    'Exit status: 0 also if there are findings, 2 the input is wrong or the protocol’s code fails.',
  ],
  options: [
    ...SCENARIO_OPTIONS,
    STEP_OPTION,
    ...SPAN_OPTIONS,
    DURATION_UNIT_OPTION,
    PATTERNS_OPTION,
    ALL_OPTION,
    JSON_OPTION,
  ],
  files: { min: 1, max: Infinity, what: 'FILE' },
  async run(args, io) {
    const isScenario = namesScenario(args) || (await namesScenarioFolder(args));
    const misplaced = (isScenario ? SPAN_OPTIONS : [STEP_OPTION]).find(({ name }) => args.has(name));
    if (misplaced !== undefined && (isScenario || 'path' in findInput(args.files[0]!)))
      return inputError(io, `--${misplaced.name} is for ${isScenario ? 'recorded traces' : 'scenarios'} only`);
    if (isScenario) return explainScenario(args, io);
    return (await import('./explain-recording')).explainRecording(args, io);
  },
};
