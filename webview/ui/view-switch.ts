/** The switch *Panel | Space-time | Sequence* of the editor and the player. A style sheet chooses one of its two forms. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import { DIAGRAM_VIEWS, VIEW_LABELS, diagramName } from '../../src/base/diagram-view';
import type { DiagramView } from '../../src/base/diagram-view';

/** Two opposite arrows between two lanes. */
const ICON_PATH = 'M1.5 1v14M14.5 1v14M1.5 4.5h12m-3-2 3 2-3 2M14.5 11.5h-12m3-2-3 2 3 2';

type SwitchPosition = DiagramView | 'panel';

/** The state of a run's main panel. */
type MainPanel = 'none' | 'shown' | 'hidden';

const TIMELINE = 'Timeline';
const LABELS: Readonly<Record<SwitchPosition, string>> = { ...VIEW_LABELS, panel: 'Panel' };

/** `view` is undefined if another view replaces the picture. A span trace has its timeline in place of the space-time diagram. */
export function viewSwitch(
  view: DiagramView | undefined,
  panel: MainPanel,
  select: (position: SwitchPosition) => void,
  hasTimeline = false,
): TemplateResult {
  const labels = hasTimeline ? { ...LABELS, 'space-time': TIMELINE } : LABELS;
  const nameOf = (position: SwitchPosition): string =>
    position === 'panel' || labels[position] === TIMELINE ? labels[position] : diagramName(position);
  const positions: readonly SwitchPosition[] = panel === 'none' ? DIAGRAM_VIEWS : ['panel', ...DIAGRAM_VIEWS];
  const current = view !== undefined && panel === 'shown' ? 'panel' : view;
  const onClick = (position: SwitchPosition) => (click: MouseEvent) => {
    // A clicked button loses the focus, so that Enter and Space continue to step.
    if (click.detail > 0) (click.currentTarget as HTMLElement).blur();
    select(position);
  };
  const segment = (position: SwitchPosition): TemplateResult =>
    html`<button class="view-segment" aria-pressed=${String(position === current)} title="${nameOf(position)}${keyOf(position)}"
      @click=${onClick(position)}>${labels[position]}</button>`;
  const next = positions[(positions.indexOf(current ?? 'sequence') + 1) % positions.length]!;
  const action = `Show the ${nameOf(next).toLowerCase()}`;
  return html`<div class="view-switch" role="group" aria-label="Kind of picture">${positions.map(segment)}<button
    class="view-toggle" aria-label=${action} title="${action}${keyOf(next)}" @click=${onClick(next)}><svg viewBox="0 0 16 16"
    aria-hidden="true"><path d=${ICON_PATH}/></svg><span>${labels[next]}</span></button></div>`;
}

export function mainPanelState(hasPanel: boolean, isShown: boolean): MainPanel {
  if (!hasPanel) return 'none';
  return isShown ? 'shown' : 'hidden';
}

/** The key switches only between the two diagrams. */
function keyOf(position: SwitchPosition): string {
  return position === 'panel' ? '' : ' (I)';
}
