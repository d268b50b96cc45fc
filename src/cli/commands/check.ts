/** `faultline check`: checks a history for linearizability, an isolation level or a session guarantee. */
import { performance } from 'node:perf_hooks';
import { resultText, startCheck } from '../../check/check';
import type { CheckResult } from '../../check/check';
import { historyOf, operationText } from '../../check/history';
import { GUARANTEES, GUARANTEE_IDS, checkSessions, sessionText } from '../../check/sessions';
import type { Guarantee, Sessions } from '../../check/sessions';
import { TRANSACTION_MODELS } from '../../check/isolation/dependencies';
import type { TransactionModel } from '../../check/isolation/dependencies';
import { LEVEL_IDS } from '../../check/isolation/isolation';
import type { IsolationLevel } from '../../check/isolation/isolation';
import { SPECIFICATIONS, SPECIFICATION_IDS, matchingSpecifications, objectFor } from '../../check/specification';
import type { SpecificationId } from '../../check/specification';
import { parseJson } from '../../formats/io/json-values';
import type { Plain } from '../../base/plain';
import { countText } from '../../base/wording/count';
import { formatTime } from '../../base/wording/time';
import { nearest } from '../../base/wording/suggest';
import { oneLine } from '../../base/wording/text';
import type { Trace } from '../../trace/trace';
import { JSON_OPTION } from '../command';
import type { Args } from '../args';
import { assumptionLines, assumptionsOf, initialValueHint, noVerdictError, reportUnproven } from './check-assumptions';
import { checkTransactions } from './check-isolation';
import type { Command } from '../command';
import { EXIT, formatLines, inputError, printDiagnostic } from '../output/io';
import type { ExitStatus, Io } from '../output/io';
import { readRun } from '../inputs/read-run';
import type { Run } from '../inputs/read-run';
import { FROM_OPTION } from '../inputs/read-recording';
import { SCENARIO_OPTIONS, SCENARIO_USAGE } from '../inputs/read-scenarios';
import { DURATION_UNIT_OPTION } from '../inputs/recording-options';

const DEFAULT_MAX_STATES = 2_000_000;
/** Upper bound for `--max-states`. More states would exceed the memory of most machines. */
const MAX_STATES = 16_000_000;
/** Values of `--model`: single objects and multi-object transactions. */
const MODEL_IDS = [...SPECIFICATION_IDS, ...TRANSACTION_MODELS];
/** Maximum number of operations printed for an order. `--json` prints all of them. */
const MAX_PRINTED_OPERATIONS = 20;

export const check: Command = {
  name: 'check',
  usage: `check HISTORY --model ${MODEL_IDS.join('|')} | --session GUARANTEE ${SCENARIO_USAGE} [--from FORMAT] [--json]`,
  details: [
    'HISTORY is a trace with invoke and return events, a history of Jepsen, or a scenario, which is run first. Operations with',
    'a key are checked key by key. An operation with status fail had no effect. One with status unknown, or without a return,',
    'may take effect at any later time, or never.',
    '',
    ...SPECIFICATION_IDS.flatMap((id) => [
      `  ${id}`,
      ...Object.entries(SPECIFICATIONS[id].operations).map(([f, description]) => `    ${f.padEnd(8)} ${description}`),
    ]),
    '',
    '  --session checks one of these guarantees for each user:',
    ...GUARANTEE_IDS.map((id) => `    ${id.padEnd(19)} ${GUARANTEES[id]}`),
    '',
    'Exit status: 0 linearizable or kept, 1 not linearizable, broken or undecided, 2 the input is wrong or incomplete, or no operation succeeded, 3 the run stops at a limit.',
  ],
  options: [
    ...SCENARIO_OPTIONS,
    {
      name: 'model',
      value: 'MODEL',
      choices: MODEL_IDS,
      summary: 'What the object is; for transactions, the kind of values they write.',
    },
    {
      name: 'isolation',
      value: 'LEVEL',
      choices: LEVEL_IDS,
      summary: `For transactions, the isolation level to check: ${LEVEL_IDS.join(', ')}. Default: serializable.`,
    },
    { name: 'session', value: 'GUARANTEE', choices: GUARANTEE_IDS, summary: 'Check this session guarantee instead.' },
    {
      name: 'user',
      value: 'NAME=CLIENT,CLIENT',
      repeatable: true,
      summary:
        'With --session: these clients belong to one user. You can repeat the option. Every other client is its own user.',
    },
    FROM_OPTION,
    DURATION_UNIT_OPTION,
    {
      name: 'initial',
      value: 'JSON',
      summary: 'What each object contains at the start. Default: null, or [] for a queue.',
    },
    {
      name: 'max-states',
      value: 'N',
      summary: `Give up after this many states. Default: ${DEFAULT_MAX_STATES}. A million takes about 100 MB of memory.`,
    },
    JSON_OPTION,
  ],
  files: { min: 1, max: 1, what: 'HISTORY' },
  async run(args, io) {
    const guarantee = args.value('session') as Guarantee | undefined;
    if (guarantee !== undefined)
      return args.has('model')
        ? inputError(io, 'use --model or --session, not both')
        : checkSession(guarantee, args, io);
    const model = args.value('model') as SpecificationId | TransactionModel | undefined;
    if (model === undefined) return inputError(io, `--model is missing; valid: ${MODEL_IDS.join(', ')}`);
    const transactionModel = TRANSACTION_MODELS.find((each) => each === model);
    if (transactionModel !== undefined) return checkLevel(transactionModel, args, io);
    if (args.has('isolation'))
      return inputError(io, `--isolation goes with --model ${TRANSACTION_MODELS.join(' or ')}`);
    const specification = model as SpecificationId;
    const maxStates = args.value('max-states') ?? String(DEFAULT_MAX_STATES);
    if (!/^[1-9]\d*$/.test(maxStates))
      return inputError(io, `--max-states must be a number from 1, not "${maxStates}"`);
    if (Number(maxStates) > MAX_STATES)
      return inputError(io, `--max-states can be at most ${MAX_STATES}, not ${maxStates}`);
    const initial = parseInitial(args.value('initial'));
    if ('message' in initial) return inputError(io, initial.message);
    const run = await readRun(args, io);
    if (run === undefined) return EXIT.wrongInput;
    return checkTrace(run, { specification, maxStates: Number(maxStates), ...initial }, args.has('json'), io);
  },
};

async function checkLevel(model: TransactionModel, args: Args, io: Io): Promise<ExitStatus> {
  const run = await readRun(args, io);
  if (run === undefined) return EXIT.wrongInput;
  const history = historyOf(run.trace);
  const noVerdict = noVerdictError(run, history);
  if (noVerdict !== undefined) return inputError(io, noVerdict);
  return checkTransactions(
    run,
    history,
    model,
    (args.value('isolation') ?? 'serializable') as IsolationLevel,
    args.has('json'),
    io,
  );
}

async function checkSession(guarantee: Guarantee, args: Args, io: Io): Promise<ExitStatus> {
  const users = args.values('user').map((text) => /^([^=]+)=(.+)$/.exec(text));
  if (users.includes(null)) return inputError(io, '--user must name clients, as in --user ann=phone,laptop');
  const clients = users.flatMap((user) => user![2]!.split(','));
  const shared = clients.find((client, i) => clients.indexOf(client) < i);
  if (shared !== undefined) return inputError(io, `${oneLine(shared)} is listed twice; a client belongs to one user`);
  const run = await readRun(args, io);
  if (run === undefined) return EXIT.wrongInput;
  const { displayPath, trace } = run;
  const history = historyOf(run.trace);
  const noVerdict = noVerdictError(run, history);
  if (noVerdict !== undefined) return inputError(io, noVerdict);
  const nodes = trace.header.nodes.map(({ id }) => id);
  const unknown = clients.find((client) => !nodes.includes(client));
  // Jepsen's process `0` is named `process 0` here, so suggest that name.
  if (unknown !== undefined)
    return inputError(
      io,
      `no client is called ${oneLine(unknown)}; valid: ${nodes.slice(0, 20).map(oneLine).join(', ')}`,
      nodes.find((id) => id.endsWith(` ${unknown}`)) ?? nearest(unknown, nodes),
    );
  const sessions: Sessions = {
    ...run.source?.scenario.sessions,
    ...Object.fromEntries(users.map((user) => [user![1]!, user![2]!.split(',')])),
  };
  const result = checkSessions(history, guarantee, sessions);
  if (result.verdict === 'kept' && run.trace.holes.length > 0) return reportUnproven(io, run);
  const lines = [
    `${guarantee} ${result.verdict === 'kept' ? 'is kept' : result.verdict === 'broken' ? 'is broken' : 'stays undecided'}: ${displayPath}`,
    `  ${sessionText(result)}`,
  ];
  if (result.verdict === 'broken') lines.push(`  events ${result.missed.invoke} and ${result.read.invoke}`);
  const notes = assumptionsOf(run, history);
  await io.out(
    args.has('json')
      ? `${JSON.stringify({ file: displayPath, session: guarantee, ...result, notes }, null, 1)}\n`
      : formatLines([...lines, ...assumptionLines(notes)]),
  );
  return result.verdict === 'kept' ? EXIT.ok : EXIT.notHeld;
}

async function checkTrace(
  run: Run,
  requested: Parameters<typeof startCheck>[1],
  json: boolean,
  io: Io,
): Promise<ExitStatus> {
  const { displayPath, trace } = run;
  const model = run.source?.scenario.world.model;
  // Use the specification that the model implements; for example, its store may hold lists.
  const options = {
    ...requested,
    specification: (model && objectFor(model, requested.specification)) ?? requested.specification,
  };
  const { specification } = options;
  const history = historyOf(run.trace);
  const noVerdict = noVerdictError(run, history);
  if (noVerdict !== undefined) return inputError(io, noVerdict);
  const startMs = performance.now();
  const job = startCheck(history, options);
  while (!job.advance(100_000));
  const result = job.result!;
  const timeMs = Math.round((performance.now() - startMs) * 1000) / 1000;
  if (result.operations === 0) {
    const names = [...new Set(history.map(({ f }) => f))];
    const { title, operations } = SPECIFICATIONS[specification];
    return inputError(
      io,
      `${displayPath} has no operation of ${title} (${Object.keys(operations).join(', ')}); it has ${names.length === 0 ? 'none at all' : names.join(', ')}`,
      matchingSpecifications(names)[0],
    );
  }
  if (model !== undefined && objectFor(model, specification) === undefined)
    return inputError(
      io,
      `no verdict on ${displayPath}: the operations of ${model.id} are not those of ${SPECIFICATIONS[specification].title}`,
    );
  if (result.others.length > 0) {
    const { title, operations } = SPECIFICATIONS[specification];
    const others = result.others.join(', ');
    // A model declares which object each operation belongs to. A recorded trace does not, so the unknown operations may
    // have modified this object.
    if (model === undefined)
      return inputError(
        io,
        `no verdict on ${displayPath}: ${title} has ${Object.keys(operations).join(', ')}, but not ${others}`,
        matchingSpecifications(result.others).find((id) => id !== specification),
      );
    printDiagnostic(io, `${displayPath}: notice: ignored operations that ${title} does not have: ${others}`);
  }
  if (result.verdict === 'linearizable' && run.trace.holes.length > 0) return reportUnproven(io, run);
  const notes = [...assumptionsOf(run, history), ...initialValueHint(result, history, options.initial)];
  await io.out(
    json
      ? `${JSON.stringify({ file: displayPath, model: specification, timeMs, ...result, notes }, null, 1)}\n`
      : formatResult(displayPath, trace, specification, result, timeMs) + formatLines(assumptionLines(notes)),
  );
  return result.verdict === 'linearizable' ? EXIT.ok : EXIT.notHeld;
}

function formatResult(
  displayPath: string,
  trace: Trace,
  specification: SpecificationId,
  result: CheckResult,
  timeMs: number,
): string {
  const { verdict, operations, states } = result;
  const at = (event: number) =>
    `event ${event}${trace.header.timed === false ? '' : ` at ${formatTime(trace.t[event]!)}`}`;
  const lines = [`${verdict.replace('-', ' ')} as ${SPECIFICATIONS[specification].title}: ${displayPath}`];
  if (verdict === 'not-linearizable') {
    const { unplaced } = result;
    lines.push(
      `  ${resultText(result)}`,
      `  it was invoked by ${at(unplaced.invoke)} and returned by ${at(unplaced.returned)}`,
    );
  }
  if (verdict !== 'undecided' && result.order.length > 0) {
    const omitted = result.order.length - MAX_PRINTED_OPERATIONS;
    lines.push(
      verdict === 'linearizable'
        ? '  this order explains all results:'
        : '  this order explains the results up to there:',
    );
    lines.push(
      ...(omitted > 0 ? [`    … ${omitted} before that`] : []),
      ...result.order.slice(-MAX_PRINTED_OPERATIONS).map((operation) => `    ${operationText(operation)}`),
    );
  }
  if (verdict === 'undecided') lines.push('  To try longer, raise --max-states.');
  lines.push(`  ${countText(operations, 'operation')}, ${countText(states, 'state')}, ${timeMs} ms`);
  return formatLines(lines);
}

function parseInitial(text: string | undefined): { readonly initial?: Plain } | { readonly message: string } {
  if (text === undefined) return {};
  try {
    return { initial: parseJson(text) as Plain };
  } catch {
    return { message: `--initial must be JSON, such as 0 or "a", not ${text}` };
  }
}
