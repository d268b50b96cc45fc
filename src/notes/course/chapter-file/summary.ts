/**
 * Compiles a file of media/summaries. The run of a cell becomes an experiment of its row's lesson. The result is plain
 * data, so opening a summary simulates nothing.
 */
import type { CellClaim } from '../../../rpc/lesson';
import type { Experiment } from '../../../scenario/experiment';
import { slugOf } from '../../markdown/anchors';
import type { CellRun, SummaryCell, SummaryTable, SummaryTables } from '../summary-tables';
import type { ExperimentEntry, ScenarioEntry } from './shape';
import { ChapterError, itemsAt, readValue } from './source';
import type { Source } from './source';
import { summaryFile } from './summary-shape';
import type { GridEntry, GridRowEntry, RemedyEntry, RemedyRowEntry, TableEntry } from './summary-shape';

export interface SummarySource extends Source {
  readonly chapter: string;
  /** The lessons on the chapter's path. Its player has no other pages. */
  readonly lessons: ReadonlyMap<string, ScenarioEntry>;
}

type ExperimentCompiler = (lesson: string, entry: ExperimentEntry) => Experiment;

interface Compilation extends Pick<SummarySource, 'lessons'> {
  readonly compileExperiment: ExperimentCompiler;
  readonly runs: CellRun[];
}

const RESULT_SIGNS = { prevented: '✓', possible: '✕' };

/** Reports each mistake to `source`. */
export function compileSummary(source: SummarySource, compileExperiment: ExperimentCompiler): SummaryTables {
  const compilation: Compilation = { lessons: source.lessons, compileExperiment, runs: [] };
  const file = readValue(summaryFile, source);
  const entries = source.report.hasErrors ? [] : file!.tables;
  const sections = entries.flatMap((entry, k) => {
    try {
      return { question: entry.question, tables: tablesOf(compilation, entry) };
    } catch (error) {
      if (!(error instanceof ChapterError)) throw error;
      source.report.error('invalid', itemsAt(source.root, 'tables')[k]!.span, error.message);
      return [];
    }
  });
  return { sections, runs: compilation.runs };
}

function tablesOf(compilation: Compilation, { grid, rows, rules }: TableEntry): SummaryTable[] {
  const main = grid === undefined ? remedyTable(compilation, rows!) : gridTable(compilation, grid);
  for (const { lesson } of [...main.head, ...main.rows.flat()]) if (lesson !== undefined) lessonOf(compilation, lesson);
  return rules === undefined ? [main] : [main, ruleTable(compilation, rules)];
}

function remedyTable(compilation: Compilation, entries: readonly RemedyRowEntry[]): SummaryTable {
  const rows = entries.flatMap((row) =>
    row.remedies.map((remedy, k) => [
      k === 0 ? problemCell(row) : {},
      remedyCell(compilation, row, remedy),
      { text: remedy.cost },
    ]),
  );
  return { kind: 'remedies', head: [{ name: 'Problem' }, { name: 'Remedy' }, { name: 'Cost' }], rows };
}

function remedyCell(compilation: Compilation, row: RemedyRowEntry, remedy: RemedyEntry): SummaryCell {
  const { name, text, cost, lesson, ...experiment } = remedy;
  if (experiment.change === undefined) return { name, text, lesson };
  if (row.lesson === undefined) throw new ChapterError(`the change of "${name}" needs a "lesson" in its row`);
  const claim = { problem: row.problem, design: name, text, cost };
  return { name, text, run: addRun(compilation, row.lesson, claim, { ...experiment, expect: [] }) };
}

function gridTable(compilation: Compilation, grid: GridEntry): SummaryTable {
  const { designs, source } = grid;
  const head = [{ name: 'Problem' }, ...designs.map(({ name, text, lesson }) => ({ name, text, lesson }))];
  const rows = grid.rows.map((row) => [problemCell(row), ...resultCells(compilation, grid, row)]);
  if (designs.some(({ condition }) => condition !== undefined))
    rows.push([{ name: 'Condition' }, ...designs.map(({ condition }) => ({ text: condition }))]);
  rows.push([{ name: 'Cost' }, ...designs.map(({ cost }) => ({ text: cost }))]);
  return { kind: 'grid', head, rows, source };
}

function resultCells(compilation: Compilation, { designs }: GridEntry, row: GridRowEntry): SummaryCell[] {
  const { problem, lesson, cells } = row;
  if (cells.length !== designs.length) throw new ChapterError(`"${problem}" needs ${designs.length} cells`);
  return cells.map(({ is: result, text, ...words }, k) => {
    const design = designs[k]!;
    const claim = {
      problem,
      design: design.name,
      text: `With this design, the problem is ${text === undefined ? result : `${result} ${text}`}.`,
      condition: result === 'prevented' ? design.condition : undefined,
      cost: design.cost,
    };
    const change = { ...row.change, ...design.change };
    const run = addRun(compilation, lesson, claim, { ...words, change, expect: [] });
    return { name: `${RESULT_SIGNS[result]} ${result}`, text, result, run };
  });
}

function ruleTable(compilation: Compilation, lessons: readonly string[]): SummaryTable {
  const rows = lessons.map((lesson) => {
    const { name, rule } = lessonOf(compilation, lesson);
    return [{ name, lesson }, { text: rule }];
  });
  return { kind: 'rules', head: [{ name: 'Term or limit' }, { name: 'Takeaway' }], rows };
}

function problemCell({ problem, text, lesson }: RemedyRowEntry | GridRowEntry): SummaryCell {
  return { name: problem, text, lesson };
}

/** Returns the id of the run. */
function addRun(compilation: Compilation, lesson: string, claim: CellClaim, entry: ExperimentEntry): string {
  const id = slugOf(`${claim.problem} ${claim.design}`);
  if (compilation.runs.some((run) => run.id === id)) throw new ChapterError(`two cells have the id "${id}"`);
  compilation.runs.push({
    id,
    lesson,
    claim,
    ...compilation.compileExperiment(lesson, { ...entry, label: claim.design }),
  });
  return id;
}

function lessonOf({ lessons }: Compilation, id: string): ScenarioEntry {
  const lesson = lessons.get(id);
  if (lesson === undefined) throw new ChapterError(`"${id}" is not on the path of this chapter`);
  return lesson;
}
