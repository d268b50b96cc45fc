/** `faultline models`: lists the protocol models and everything that a scenario can configure in them. */
import { describeLabels } from '../../scenario/schema/label';
import { ALL_OPTION, lineParts, pagedText } from '../output/paged';
import type { Model, ParamSpec, ParamSpecs } from '../../kernel/api/model';
import { MODELS } from '../../models/registry';
import { listSimplifications } from '../../models/simplifications';
import { modelPage } from '../../scenario/language/model-page';
import { durationLiteral } from '../../scenario/schema/units';
import { gallery } from '../inputs/bundled';
import { JSON_OPTION } from '../command';
import type { Command } from '../command';
import { EXIT, reportUnknown } from '../output/io';

export const models: Command = {
  name: 'models',
  usage: 'models [NAME] [--all] [--json | --markdown]',
  options: [
    { ...ALL_OPTION, summary: 'Print the details of every protocol, also beyond 8 KB.' },
    JSON_OPTION,
    { name: 'markdown', summary: 'Print a page of documentation for each protocol.' },
  ],
  files: { min: 0, max: 1, what: 'NAME' },
  async run(args, io) {
    const [name] = args.files;
    const chosen = MODELS.filter(({ id }) => id === (name ?? id));
    if (chosen.length === 0)
      return reportUnknown(
        io,
        'protocol',
        name!,
        MODELS.map(({ id }) => id),
        'models',
      );
    if (args.has('markdown'))
      await io.out(`${chosen.map((model) => modelPage(model, gallery().scenarios)).join('\n\n')}\n`);
    else if (args.has('json')) await io.out(`${JSON.stringify(chosen.map(modelObject), null, 2)}\n`);
    else if (name !== undefined || args.has('all'))
      await io.out(pagedText(lineParts(chosen.map(modelText).join('\n')), args));
    else await io.out(`${MODELS.map(headLine).join('\n')}\n\n\`faultline models NAME\` prints one of them.\n`);
    return EXIT.ok;
  },
};

function headLine({ id, chapter, title }: Model): string {
  return `${id} (${chapter}): ${title}`;
}

/** Converts a model to its JSON form. Durations are formatted as in scenario files. */
function modelObject(model: Model): object {
  const { id, title, chapter, source, summary, invariants, lies = {}, show = {} } = model;
  return {
    id,
    title,
    chapter,
    source,
    summary,
    simplifications: listSimplifications(model),
    params: specsObject(model.params),
    roles: mapValues(model.roles, ({ summary, names, min, max }) => ({ summary, names, min, max })),
    messages: mapValues(model.messages, ({ summary, from, to }) => ({ summary, from, to })),
    operations: mapValues(model.operations, ({ summary, role, args }) => ({ summary, role, args: specsObject(args) })),
    invariants: invariants.map(({ id, summary, when }) => ({ id, summary, when })),
    lies,
    show,
  };
}

function specsObject(specs: ParamSpecs): object {
  return mapValues(specs, (spec) =>
    spec.type === 'duration'
      ? {
          ...spec,
          default: durationLiteral(spec.default),
          min: durationLiteral(spec.min),
          max: durationLiteral(spec.max),
        }
      : spec,
  );
}

function mapValues<T>(record: { readonly [key: string]: T }, transform: (value: T) => object): object {
  return Object.fromEntries(Object.entries(record).map(([key, value]) => [key, transform(value)]));
}

function modelText(model: Model): string {
  const lines = [headLine(model), `  ${model.summary}`, `  source: ${model.source}`];
  lines.push('  simplifications', ...listSimplifications(model).map((sentence) => `    ${sentence}`));
  appendSection(
    lines,
    'params',
    Object.entries(model.params).map(([name, spec]) => [
      `${name} = ${valueText(spec)}`,
      `${spec.summary} ${rangeText(spec)}`.trim(),
    ]),
  );
  appendSection(
    lines,
    'roles',
    Object.entries(model.roles).map(([name, role]) => [
      name,
      `${role.summary} (${role.names.join(', ')}; ${role.min} to ${role.max})`,
    ]),
  );
  appendSection(
    lines,
    'messages',
    Object.entries(model.messages).map(([name, message]) => [
      name,
      `${message.summary} (${message.from.join(', ')} → ${message.to.join(', ')})`,
    ]),
  );
  appendSection(
    lines,
    'operations',
    Object.entries(model.operations).map(([name, operation]) => [
      `${name}(${Object.keys(operation.args).join(', ')})`,
      operation.summary,
    ]),
  );
  appendSection(
    lines,
    'invariants',
    model.invariants.map(({ id, summary }) => [id, summary]),
  );
  appendSection(lines, 'lies', Object.entries(model.lies ?? {}));
  return `${lines.join('\n')}\n`;
}

function appendSection(lines: string[], title: string, rows: readonly (readonly [string, string])[]): void {
  if (rows.length === 0) return;
  const width = Math.max(...rows.map(([left]) => left.length));
  lines.push(`  ${title}`, ...rows.map(([left, right]) => `    ${left.padEnd(width)}  ${right}`));
}

function valueText(spec: ParamSpec): string {
  return spec.type === 'duration'
    ? durationLiteral(spec.default)
    : spec.type === 'text'
      ? JSON.stringify(spec.default)
      : String(spec.default);
}

function rangeText(spec: ParamSpec): string {
  switch (spec.type) {
    case 'duration':
      return `(${durationLiteral(spec.min)} to ${durationLiteral(spec.max)})`;
    case 'integer':
    case 'number':
      return `(${spec.min} to ${spec.max})`;
    case 'choice':
      return `(${spec.isOpen === true ? describeLabels(spec.choices) : spec.choices.join(', ')})`;
    case 'text':
      return `(up to ${spec.maxChars} characters)`;
    case 'boolean':
      return '';
  }
}
