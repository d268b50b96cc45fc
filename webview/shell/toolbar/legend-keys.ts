/** The keys that the legend lists, each with the views in which it works. */
import { isTimed } from '../../store/run/event-labels';
import { isComparison } from '../../store/run/one-run';
import type { Store } from '../../store/store';
import { showsTree } from '../../store/view/time-axis';
import { shortcutLabel } from '../../ui/keyboard/shortcut-key';
import { unavailableReason } from '../side/availability';
import { hasColumn } from '../../store/steps/lesson';

export type LegendKeys = readonly (readonly [
  keys: string,
  description: string,
  isOffered?: (store: Store) => boolean,
])[];

export const MAIN_KEYS: LegendKeys = [
  ['→', 'Next step'],
  ['←', 'Previous step'],
  ['End', 'Last step, with the whole run'],
  ['A', 'Add a note', ({ run }) => !isComparison(run)],
  ['W', 'Why did this happen?'],
  ['I', 'Sequence diagram'],
];

export const LEGEND_KEYS: LegendKeys = [
  ['←  →  ↑  ↓', 'Step; with Shift, every event'],
  ['Home  End', 'First or last event'],
  ['Page Up  Page Down', 'One screen'],
  ['Space', 'Play or pause'],
  ['1–9', 'Answer the question', isScenario],
  ['Enter  Shift+Enter', 'Next or previous explanation', ({ run }) => hasColumn(run)],
  ['J', 'Next scenario', ({ run }) => hasColumn(run) && run?.info.scenarioId !== undefined],
  ['N  Shift+N', 'Next or previous fault'],
  ['V', 'Next violation'],
  ['C  E  Shift+E', 'Cause, effect, next effect'],
  ['W', 'Why did this happen?'],
  ['X', 'Causal past and future', ({ view }) => view.tab !== 'sequence'],
  ['S', 'Single-node view', offersSingleNode],
  ['M', 'Set this event as the reference'],
  ['/  G', 'Search; go to an event or time'],
  ['Q', 'Quorums', hasSection('quorums')],
  ['O', 'Operations', hasSection('operations')],
  ['P', 'Parameters', hasSection('settings')],
  ['D  Shift+D', 'Next or previous difference', hasDifferences],
  ['B  Escape', 'Show or dismiss an edit’s changes', hasEdits],
  ['Drag', 'Move a delivery or an operation', allowsDrag],
  [shortcutLabel('Alt+Drag'), 'Pause a node, or add a partition', allowsDrag],
  ['Shift+C', 'Change a node or a message', isScenario],
  ['L  U', 'Lose this message; remove this fault', isScenario],
  ['A', 'Add a note to this event', ({ run }) => !isComparison(run)],
  ['T', 'Spacing of time', hasSpacing],
  ['R', 'Direction of time', showsDiagram],
  ['F', 'Fold or unfold repeated messages', ({ pairedSteps }) => pairedSteps === undefined],
  ['Y', 'Show key events or all events', (store) => store.hasStory || (showsDiagram(store) && showsTree(store))],
  ['I', 'Sequence diagram'],
  [
    'Enter  Backspace',
    'Only this span; the whole trace',
    ({ run }) => run?.explanation !== undefined && run.explanation.together === undefined,
  ],
  ['H  Shift+H', 'Hide this lifeline; show all lifelines'],
  ['K', 'Change the clocks', hasClocks],
  ['+  −  0', 'Zoom in, zoom out, reset or fit', showsDiagram],
  ['?', 'This legend'],
];

/** A sequence diagram cannot show a node's perspective, so there the command can only leave one. */
export function offersSingleNode({ view }: Store): boolean {
  return view.tab !== 'sequence' || view.seeAs !== '';
}

function isScenario({ run }: Store): boolean {
  return run?.info.kind === 'scenario';
}

function showsDiagram({ view }: Store): boolean {
  return view.tab === 'diagram';
}

function allowsDrag(store: Store): boolean {
  return isScenario(store) && showsDiagram(store);
}

function hasSpacing(store: Store): boolean {
  return showsDiagram(store) && store.run !== undefined && isTimed(store.run);
}

function hasEdits(store: Store): boolean {
  return isScenario(store) || store.run?.previous !== undefined;
}

function hasDifferences(store: Store): boolean {
  return hasEdits(store) || store.run?.info.comparison !== undefined;
}

/** Logical clocks are undefined across two merged runs. */
function hasClocks({ run, pairedSteps }: Store): boolean {
  return run?.info.comparison === undefined || pairedSteps !== undefined;
}

function hasSection(section: 'quorums' | 'operations' | 'settings'): (store: Store) => boolean {
  return ({ run }) => {
    if (run === undefined) return false;
    // The key of a section first ends a visit, which hides the future.
    const seenBy = run.visit === undefined ? run.seenBy : undefined;
    return unavailableReason(section, { columns: run.columns, info: run.info, seenBy }) === undefined;
  };
}
