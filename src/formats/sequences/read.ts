/** Reads sequence diagrams of Mermaid and PlantUML, alone in a file or embedded in Markdown. */
import type { FileHead, Format, ReadOptions, TraceReader } from '../format';
import { cleanLine } from '../io/line-prefix';
import { createReader, textInput } from '../io/reader';
import type { ReadContext } from '../io/reader';
import { withDecoding } from '../io/with-decoding';
import { MAX_BLOCK_DEPTH } from './blocks';
import { MAX_EXECUTIONS, checkStatements, offersOf, parseDiagram } from './diagram';
import type { Diagram, Grammar, Offer } from './diagram';
import { diagramNames, diagramParts, diagramTitle } from './diagram-names';
import { INCOMPLETE_DIAGRAM, createTraceFactory, reportContradictions } from './diagram-traces';
import { createMermaidInterpreter, parseMermaid } from './mermaid';
import { createMermaidNumbering, createPlantUmlNumbering } from './numbering';
import { createPlantUmlInterpreter, parsePlantUml } from './plantuml';
import { createSequenceBuilder } from './sequence';
import type { SourceLine } from './sequence';
import { nearSigns } from './signs/near-signs';

interface Dialect extends Grammar {
  readonly source: string;
  /** Matches the start of a diagram. The rest of that line is part of the diagram. */
  readonly start: RegExp;
  readonly end: RegExp;
  /** Matches the start of a code fence whose content is a diagram even without a start line. */
  readonly fence?: RegExp;
}

const MERMAID: Dialect = {
  source: 'mermaid',
  title: 'Mermaid',
  start: /^(?:[^\S\n]|>){0,200}(?:<(?:pre|div) [^<>\n]{1,200}> ?)?sequenceDiagram\b/m,
  end: /^\s*(?:```|~~~|:::|<\/(?:pre|div)>)/,
  comment: /^%%?(?!%?\{)/,
  parse: parseMermaid,
  createInterpreter: createMermaidInterpreter,
  createNumbering: createMermaidNumbering,
};
const PLANTUML_FENCE = /^(?:[^\S\n]|>){0,200}(?:`{3,9}|~{3,9}) ?\{?\.?(?:plantuml|puml)\b.*/im;
const PLANTUML: Dialect = {
  source: 'plantuml',
  title: 'PlantUML',
  start: /^(?:[^\S\n]|>){0,200}@startuml\b.*/m,
  end: /^\s*@enduml/,
  fence: PLANTUML_FENCE,
  // A line with `'/` ends a block comment.
  comment: /^'(?!\/|.*'\/)/,
  parse: parsePlantUml,
  createInterpreter: createPlantUmlInterpreter,
  createNumbering: createPlantUmlNumbering,
};

/** Maximum number of blocks that get a note. */
const MAX_LISTED = 10;
/** The start line of PlantUML's other languages, such as `@startmindmap`. */
const OTHER_START = /^[^\S\n]{0,200}@start(?!uml)[a-z]/m;
const FENCE_END = /^\s*(?:`{3,}|~{3,})\s*$/;
/** A heading, a code fence or a link. */
const MARKDOWN = /^(?:#{1,6} \S|```|~~~)|\]\(http/m;

export const readMermaid = (options: ReadOptions): TraceReader => readSequence(MERMAID, options);

export const MERMAID_MARKER = /sequenceDiagram/g;

export function looksLikeMermaid(head: FileHead): number {
  return MERMAID.start.test(searchedText(head)) ? 0.9 : 0;
}

export const plantuml: Format = {
  id: 'plantuml',
  title: 'PlantUML sequence diagram',
  extensions: ['puml', 'plantuml'],
  read: (options) => readSequence(PLANTUML, options),
  detect: looksLikePlantUml,
  marker: /@startuml|(?:```|~~~) ?\{?\.?(?:plantuml|puml)\b/gi,
};

/** A fence alone ranks below the start line of a Mermaid diagram, because it may hold another kind of diagram. */
function looksLikePlantUml(head: FileHead): number {
  const text = searchedText(head);
  if (!text.includes('-')) return 0;
  if (PLANTUML.start.test(text)) return 0.9;
  return PLANTUML_FENCE.test(text) && diagramsIn(text, PLANTUML).length > 0 ? 0.85 : 0;
}

/** The prose or a quoted log before a diagram can resemble a log, so all of a Markdown document is searched. */
function searchedText({ text, extend }: FileHead): string {
  return extend !== undefined && MARKDOWN.test(text) ? extend().text : text;
}

function readSequence(dialect: Dialect, options: ReadOptions): TraceReader {
  const reader = createReader(dialect.source, options, textInput(), function* read({ text }, context) {
    const lines = linesOf(text);
    const found = diagramsIn(text, dialect);
    if (dialect === PLANTUML && text.lastIndexOf('@startuml') > text.lastIndexOf('@enduml'))
      context.hole('The file may be truncated, because its last diagram has no @enduml.');
    const names = found.length > 1 ? diagramNames(lines, found) : [''];
    const diagrams: Diagram[] = [];
    for (const [k, name] of names.entries()) {
      const source = found[k] ?? lines;
      diagrams.push(yield* parseDiagram({ name, title: diagramTitle(lines, source) }, source, dialect));
    }
    const offers = offersOf(diagrams);
    const selected = selectOffer(offers, context);
    if (selected === undefined) return;
    const { diagram } = selected;
    if (diagram.isIncomplete) context.hole(INCOMPLETE_DIAGRAM);
    const { tooDeep } = diagram.tree;
    if (tooDeep !== undefined)
      return context.error(`blocks are nested more than ${MAX_BLOCK_DEPTH} deep`, tooDeep.number);
    const declarations = yield* checkStatements(diagram, dialect, context);
    reportBlocks(diagram, context);
    yield* reportContradictions(selected, declarations, dialect, context);
    const [first = 0, last = 0] = [diagram.statements[0]?.number, diagram.statements.at(-1)?.number];
    const written = lines.filter(({ number }) => number >= first && number <= last);
    for (const hint of nearSigns(written, declarations.lanes)) context.problems.add(hint);
    const isWhole = options.isWhole === true && diagram.hasWhole;
    const partAt = diagramParts(lines, found.length > 0 ? found : [lines]);
    const buildTrace = createTraceFactory(offers, dialect, context, partAt);
    yield* buildTrace(diagram, isWhole ? undefined : selected, declarations, context);
  });
  return withDecoding(reader);
}

function selectOffer(offers: readonly Offer[], context: ReadContext): Offer | undefined {
  if (offers.length <= 1) return offers[0];
  // The executions beyond the limit were not counted.
  const isTruncated = offers.some(({ diagram }) => diagram.isTruncated);
  const index = context.selectExecution(offers.map(labelOf), isTruncated ? Infinity : offers.length);
  if (isTruncated && index >= offers.length)
    context.error(`execution ${index + 1} cannot be opened; the limit is ${MAX_EXECUTIONS} executions of a diagram`);
  return offers[index];
}

/** Returns the id and the lane of each participant of the diagram that has a 1-based line, without that line's own. */
export function participantsAround(text: string, line: number): (readonly [id: string, lane: string])[] | undefined {
  for (const dialect of [MERMAID, PLANTUML]) {
    const lines = diagramsIn(text, dialect).find((each) => each.some(({ number }) => number === line));
    if (lines === undefined) continue;
    const sequence = createSequenceBuilder();
    const interpreter = dialect.createInterpreter(sequence);
    for (const statement of dialect.parse(lines.filter(({ number }) => number !== line)))
      if (statement.marker === undefined) interpreter.add(statement);
    return [...sequence.laneById].filter(([, lane]) => !sequence.edges.has(lane));
  }
  return undefined;
}

/** Returns the lines of each diagram that has a start line or a fence. */
function diagramsIn(text: string, { start, end, fence }: Dialect): readonly (readonly SourceLine[])[] {
  const diagrams: SourceLine[][] = [];
  let current: SourceLine[] | undefined;
  let isQuoted = false;
  /** True while the current diagram has only a fence as its start. */
  let isFenced = false;
  for (const line of linesOf(text)) {
    const opening = [start, fence].find((pattern) => pattern?.test(line.text));
    // A start line inside the fence replaces the fence.
    if (isFenced && (opening === start || OTHER_START.test(line.text))) {
      diagrams.pop();
      [current, isFenced] = [undefined, false];
    }
    if (opening !== undefined) {
      isQuoted = line.text.trimStart().startsWith('>');
      isFenced = opening === fence;
      diagrams.push((current = [{ ...line, text: line.text.replace(opening, '') }]));
      continue;
    }
    const content = isQuoted ? line.text.replace(/^[\s>]+/, '') : line.text;
    if (end.test(content) || (isFenced && FENCE_END.test(content))) [current, isFenced] = [undefined, false];
    else current?.push({ ...line, text: content });
  }
  return diagrams;
}

function linesOf(text: string): SourceLine[] {
  return text.split('\n').map((line, index) => ({ number: index + 1, text: cleanLine(line) }));
}

function labelOf({ diagram, execution }: Offer): string {
  return [diagram.name, execution.name].filter((name) => name !== '').join(': ');
}

function reportBlocks({ tree, isTruncated }: Diagram, { skip, warning, note, hole }: ReadContext): void {
  for (const { number } of tree.strayDividers) skip(number, 'this branch is outside any block');
  for (const { keyword, branches } of tree.unclosed.slice(0, MAX_LISTED)) {
    const { number } = branches[0].header;
    warning(`this ${keyword} block has no end`, number);
    hole(`The ${keyword} block at line ${number} has no end, so it extends to the end of the diagram.`);
  }
  if (isTruncated) note(`Only the first ${MAX_EXECUTIONS} executions of this diagram are offered.`);
}
