/** Collects the pages of a deck. An input that fails gets a page with the cause. */
import { anchorMaker, slugOf } from '../notes/markdown/anchors';
import { runName } from '../notes/user/run-name';
import { PREDICTIONS } from '../notes/predictions/all';
import { experimentsOf, lessonTextOf } from '../notes/course/lessons';
import { originalsOf } from '../notes/course/namesake';
import { puzzleOfScenario } from '../puzzles/catalogue';
import type { Quotation, Quoted } from '../sharing/quotations';
import type { Article, Html, Page } from './deck';
import { OmittedFileError, PageError } from '../workspace/page-error';
import type { Environment, LoadedRun } from '../workspace/environment';
import { paragraphHtml } from './html/html';
import type { DocumentReview } from '../workspace/review/review';
import { createDeckResults } from './results/lesson-results';
import type { DeckResults } from './results/lesson-results';
import { outdatedTextWarnings } from './page-warnings';
import { runWarningsOf } from './run/scenario-experiments';
import { remedyOf } from './run/remedy';
import { predictionQuestions, runPage } from './run/run-page';
import type { RunPage, RunPageOptions } from './run/run-page';
import { executionsToShow, firstExecution, pageExecutionOf } from './run/executions';
import { notesOnShownLanes } from '../sharing/hidden-lanes';
import { shownWhatIfAbout } from '../workspace/runs/original-name';
import { diagramOriginOf } from '../trace/authored-diagram';

/** A prediction of a Markdown file. */
interface AskedPrediction {
  /** The id of the page that asks it. */
  readonly page: string;
  readonly deciding: number;
  /** Its file and line. */
  readonly location: string;
}

/** A link to a run that a page shows as plain text. */
interface TextLink {
  readonly address: string;
  /** The warning applies if no page shows the run. */
  readonly warning: string;
}

export interface PageList {
  readonly environment: Environment;
  readonly pages: Page[];
  readonly results: DeckResults;
  /** The failures, each with the title of its page. */
  readonly errors: readonly string[];
  readonly warnings: string[];
  /** The diagrams of Markdown files that cannot be shown, each with its location and the cause. */
  readonly omittedDiagrams: string[];
  /** The remarks that have lost their event. The two diagrams of a run report the same ones. */
  readonly detachedRemarks: Set<string>;
  readonly reviews: DocumentReview[];
  /** The ids of the pages that show an inserted picture, and so no notes file. */
  readonly insertedPages: Set<string>;
  readonly textLinks: TextLink[];
  readonly predictions: AskedPrediction[];
  /** The quotations that the pages can include, by their keys. */
  readonly quotations: ReadonlyMap<string, Quotation>;
  /** The address of each page's run, by the page's id. */
  readonly sources: ReadonlyMap<string, string>;
  /** The run of each page that has an address, by the page's id. */
  readonly runs: ReadonlyMap<string, LoadedRun>;
  /** The pages of a sequence diagram's further executions, or of several requests, by the id of the page that they follow. */
  readonly furtherExecutions: ReadonlyMap<string, readonly Page[]>;
  /** Makes the page's id unique. */
  add(page: Page): void;
  /** `progress` replaces the file's name in the progress message. */
  load(address: string, progress?: string, mode?: 'without-notes-files'): Promise<LoadedRun>;
  /** `heading` replaces the run's title, and names the page. */
  addRun(
    loaded: LoadedRun,
    address: string | undefined,
    options?: Omit<RunPageOptions, 'name' | 'hasWhatIfs'> & {
      readonly id?: string | undefined;
      readonly isInFolder?: boolean;
    },
    heading?: string,
  ): Promise<void>;
  /** Runs `build`. If that throws a `PageError`, adds a page with `intro` and its message. */
  attempt(title: string, build: () => Promise<void>, intro?: Html): Promise<void>;
  /** Runs `build`. Resolves to its failures, which `errors` omits. After a failure, `remove` drops all its pages. */
  failuresOf(build: () => Promise<unknown>, onFailure: 'keep' | 'remove'): Promise<readonly string[]>;
}

export function createPageList(environment: Environment, hasWhatIfs: boolean): PageList {
  const [pages, errors]: [Page[], string[]] = [[], []];
  const warnings: string[] = [];
  const sources = new Map<string, string>();
  const runsByPage = new Map<string, LoadedRun>();
  const furtherExecutions = new Map<string, readonly Page[]>();
  const quotations = new Map<string, Quotation>();
  const results = createDeckResults(environment.readBuilt);
  const uniqueId = anchorMaker(2);
  uniqueId('contents');
  const add = (page: Page): void => void pages.push({ ...page, id: uniqueId(page.id || 'page') });
  return {
    environment,
    pages,
    results,
    errors,
    warnings,
    omittedDiagrams: [],
    detachedRemarks: new Set(),
    reviews: [],
    insertedPages: new Set(),
    textLinks: [],
    predictions: [],
    quotations,
    sources,
    runs: runsByPage,
    furtherExecutions,
    add,
    async load(address, progress = environment.nameOf(address), mode) {
      environment.onProgress?.(progress);
      return firstExecution(await environment.loadRun(address, mode));
    },
    async addRun(run, address, options = {}, heading) {
      // A link to one event shows only the execution that has it.
      const showsAll = options.start === undefined && options.part === undefined;
      const [first, ...others] = executionsToShow(run, showsAll, options.isInFolder);
      const loaded = withHiddenLanesOf(run, first);
      const further = others.map((other) => withHiddenLanesOf(run, other));
      const { trace, draft } = loaded;
      const name = address === undefined ? trace.header.title : pageNameOf(address, environment);
      // A what-if has another title, and the question of its original does not apply.
      const bundled = environment.gallery.scenarios.find(
        ({ path, title }) => environment.bundled(path) === address && title === draft?.scenario.title,
      );
      if (bundled !== undefined) await results.load(bundled.id);
      const originals =
        draft &&
        originalsOf(environment.gallery, address === undefined ? '' : environment.nameOf(address), draft.scenario);
      for (const warning of [...runWarnings(loaded, name, results), ...diagramWarnings(run, name)])
        if (!warnings.includes(warning)) warnings.push(warning);
      const written = options.questions ?? [];
      const questions =
        written.length > 0 ? written : predictionQuestions(bundled && PREDICTIONS.get(bundled.id), trace);
      const { remedies, ...built } = await pageOf(loaded, {
        ...options,
        name,
        hasWhatIfs,
        questions,
        originals,
        lesson: bundled && lessonTextOf(bundled.id),
      });
      const about = shownWhatIfAbout(environment.gallery, draft?.scenario.about);
      const page: Page = {
        ...built,
        html: about === undefined ? built.html : paragraphHtml(about),
        id: options.id ?? built.id,
        title: diagramOriginOf(trace)?.diagram.title || built.title,
        execution: pageExecutionOf(trace),
        remedy: remedies && (await remedyOf(draft!, remedies, bundled, environment, results.experiments)),
        experiments: bundled && pageExperiments(bundled.id, built),
      };
      if (heading === undefined) add({ ...page, puzzle: puzzleArticle(bundled?.id) });
      else {
        const untitled = page.run?.questions.map((question) => ({ ...question, title: heading }));
        add({
          ...page,
          id: slugOf(heading),
          title: heading,
          ...(page.run && { run: { ...page.run, questions: untitled! } }),
        });
      }
      addSource(pages.at(-1)!.id, address, loaded);
      await addExecutions(pages.at(-1)!.id, further, address, options.quoted);
    },
    async failuresOf(build, onFailure) {
      const [pageCount, errorCount, warningCount] = [pages.length, errors.length, warnings.length];
      await build();
      if (errors.length > errorCount && onFailure === 'remove') {
        pages.length = pageCount;
        warnings.length = warningCount;
      }
      return errors.splice(errorCount);
    },
    async attempt(title, build, intro = '') {
      try {
        await build();
      } catch (error) {
        if (!(error instanceof PageError)) throw error;
        if (!(error instanceof OmittedFileError)) errors.push(`Page “${title}”: ${error.message}`);
        add({
          id: slugOf(title),
          title,
          html: intro + paragraphHtml(placeholderText(error)),
          omissions: [],
        });
      }
    },
  };

  /** Keeps the texts of the quotations out of the page. */
  async function pageOf(run: LoadedRun, options: RunPageOptions): Promise<Omit<RunPage, 'quotations'>> {
    const job = runPage(run, { ...options, quoted: options.quoted ?? environment.quoted }, results.experiments);
    const { quotations: offered, ...page } = await environment.complete(job);
    for (const quotation of offered) if (!quotations.has(quotation.key)) quotations.set(quotation.key, quotation);
    return page;
  }

  function addSource(page: string, address: string | undefined, run: LoadedRun): void {
    if (address === undefined) return;
    sources.set(page, address);
    runsByPage.set(page, run);
  }

  async function addExecutions(
    firstId: string,
    runs: readonly LoadedRun[],
    address: string | undefined,
    quoted: Quoted | undefined,
  ): Promise<void> {
    const built: Page[] = [];
    for (const run of runs) {
      const execution = pageExecutionOf(run.trace);
      const id = uniqueId(execution ? `${firstId}-execution-${execution.number}` : `${firstId}-requests`);
      const page = await pageOf(run, { name: id, hasWhatIfs, quoted });
      built.push({ ...page, id, execution, isNested: true });
      addSource(id, address, run);
    }
    furtherExecutions.set(firstId, built);
  }
}

/** Each diagram of a file omits the lanes that are hidden in the shown one. */
function withHiddenLanesOf({ hiddenLanes }: LoadedRun, run: LoadedRun): LoadedRun {
  return { ...run, hiddenLanes, notes: notesOnShownLanes(run.notes, { trace: run.trace, hiddenLanes }) };
}

/** `id` is the bundled scenario of the page. */
function pageExperiments(id: string, { lesson, run }: Page): Page['experiments'] {
  if (lesson === undefined || run?.whatIf === undefined) return undefined;
  const { buttons, choices } = experimentsOf(id);
  // A document's own question replaces the lesson's, and has other choices.
  return { buttons, choices: run.questions[0]?.id === undefined ? [] : choices };
}

/** A what-if has no warnings: its change may prevent a fault of the original, and its line numbers belong to no file. */
function runWarnings({ draft, trace, isWhatIf }: LoadedRun, pageName: string, results: DeckResults): string[] {
  if (draft === undefined || isWhatIf === true) return [];
  const problems = runWarningsOf(draft, trace, results.experiments);
  return [
    ...problems.map(({ line, message }) => `Scenario “${pageName}”, line ${line}: ${message}`),
    ...outdatedTextWarnings(trace, pageName),
  ];
}

/** Returns the warnings of a Mermaid or PlantUML diagram. The omissions of a page state those of another format. */
function diagramWarnings({ trace, problems = [] }: LoadedRun, pageName: string): string[] {
  if (diagramOriginOf(trace) === undefined) return [];
  return problems.map(({ line, message }) => `Diagram “${pageName}”, line ${line}: ${message}`);
}

function placeholderText(error: PageError): string {
  return error instanceof OmittedFileError
    ? `This run is not included, because ${error.message}.`
    : `This page cannot be shown: ${error.pageMessage}`;
}

/** The name of a run's file, without its extensions. */
export function pageNameOf(address: string, { nameOf }: Environment): string {
  return runName(nameOf(address)).replace(/\..*/, '');
}

function puzzleArticle(scenario: string | undefined): Article | undefined {
  const puzzle = puzzleOfScenario(scenario);
  if (puzzle === undefined) return undefined;
  const how = `To solve it in your own code, run “Faultline: Solve a Puzzle…” in VS Code, and select “${puzzle.title}”.`;
  return { title: `Puzzle: ${puzzle.title}`, html: paragraphHtml(puzzle.summary) + paragraphHtml(how) };
}
