/** Generates a runnable, commented starter scenario from the metadata of a model. */
import type { Model, ParamSpecs } from '../../kernel/api/model';
import { templateTitle } from '../changed-run';
import { parseScenario } from '../parse/parse';
import { runScenario } from '../run/run';
import type { Outcome } from '../run/run';
import { rangeOf, defaultValueSource } from './docs';
import { analyzeText } from './draft';
import { templateFaults } from './template-faults';

interface Start {
  readonly params?: Readonly<Record<string, string>>;
  /** An operation after the generated ones, and its description. */
  readonly operation?: readonly [string, string];
  /** A fault that changes the outcome, in a form that the search does not try. */
  readonly fault?: string;
}

/** Overrides for the models whose defaults give no run in which one fault changes the outcome. */
const STARTS: Readonly<Record<string, Start>> = {
  // A fault can name the leader only if the leader is known.
  raft: { params: { start: 'leader' } },
  // The generals must decide before the run ends.
  'two-generals': { params: { messengers: '2', firstNeeds: '1', secondNeeds: '1', dawn: '5s' } },
  'logical-clocks': {
    operation: ['{ at: 200ms, client: bob, op: post, args: { text: "reply" } }', 'Reply to the first post.'],
  },
  reachability: { fault: 'partition: { at: 2s, from: [berlin], to: [tokyo] }' },
};

/** Returns the text, with LF line endings. Faults and expectations are commented out, for the user to enable. */
export function newScenarioText(model: Model, models: readonly Model[]): string {
  const { scope, library } = analyzeText(`model: ${model.id}\n`, models);
  const nodes = [...(scope.nodes ?? [])];
  const runWith = (fault?: string): Outcome | undefined => {
    const { scenario } = parseScenario(templateText(model, nodes, fault ? [`  - ${fault}`] : []), models);
    return scenario && runScenario(scenario);
  };
  const { decisive, others } = templateFaults({ scope, library }, runWith, STARTS[model.id]?.fault);
  return templateText(model, nodes, [
    ...(decisive === undefined ? [] : [`  # - ${decisive} # changes the outcome`]),
    ...others.map((fault) => `  # - ${fault}`),
  ]);
}

function templateText(model: Model, nodes: readonly (readonly [string, string])[], faults: readonly string[]): string {
  const { params, operation } = STARTS[model.id] ?? {};
  const lines = [
    ...comment(`${model.title}. ${model.summary}`),
    ...comment(`Source: ${model.source}`),
    'faultline: 1',
    `title: ${JSON.stringify(templateTitle(model))}`,
    `about: ${JSON.stringify(model.summary)}`,
    `model: ${model.id}`,
    '',
    ...section(
      'params',
      '',
      Object.entries(model.params).map(([name, spec]) => [
        `${name}: ${params?.[name] ?? defaultValueSource(spec)}`,
        `${spec.summary} (${rangeOf(spec)})`,
      ]),
    ),
    'seed: 1 # determines every random choice',
    '',
    ...section(
      'nodes',
      '',
      Object.entries(model.roles).map(([role, { names, summary }]) => [`${role}: [${names.join(', ')}]`, summary]),
    ),
    'network:',
    '  latency: 10ms # or { uniform: [5ms, 15ms] }',
    '',
    ...section('workload', '- ', [...workload(model, nodes), ...(operation ? [operation] : [])]),
    '# The faults to inject. Uncomment a line to try it.',
    'faults:',
    ...faults,
    'until: 10s',
    '',
    '# What a run should show; one in which something fails exits with status 1.',
    'expect:',
    ...model.invariants.flatMap(({ id, summary }) => [`  # - holds: ${id} # ${oneLine(summary)}`]),
    `  # - event: { kind: ${Object.keys(model.messages).length > 0 ? 'lose' : 'crash'}, count: 1 }`,
    'notes:',
    '  # - at: { kind: violation }',
    '  #   text: What to say about it.',
  ];
  return `${lines.join('\n')}\n`;
}

function section(key: string, itemPrefix: string, rows: readonly (readonly [string, string])[]): string[] {
  return rows.length === 0
    ? []
    : [`${key}:`, ...rows.map(([left, description]) => `  ${itemPrefix}${left} # ${oneLine(description)}`), ''];
}

/** Returns one workload item per operation, for the first node that can invoke it. */
function workload(model: Model, nodes: readonly (readonly [string, string])[]): [string, string][] {
  return Object.entries(model.operations).flatMap(([op, { role, args, summary }], i): [string, string][] => {
    const client = nodes.find(([, each]) => each === role)?.[0];
    return client === undefined
      ? []
      : [[`{ at: ${i === 0 ? '0s' : `${i * 200}ms`}, client: ${client}, op: ${op}${argsOf(args)} }`, summary]];
  });
}

function argsOf(specs: ParamSpecs): string {
  const entries = Object.entries(specs).map(([name, spec]) => `${name}: ${defaultValueSource(spec)}`);
  return entries.length === 0 ? '' : `, args: { ${entries.join(', ')} }`;
}

function comment(text: string): string[] {
  const lines: string[] = [];
  for (const word of oneLine(text).split(' ')) {
    const last = lines.at(-1);
    if (last !== undefined && last.length + word.length < 100) lines[lines.length - 1] = `${last} ${word}`;
    else lines.push(`# ${word}`);
  }
  return lines;
}

function oneLine(text: string): string {
  return text.replace(/\s+/g, ' ').trim();
}
