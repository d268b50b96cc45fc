/** The switch between the story of a run and all its events. It is hidden if the story omits nothing. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { grouped } from '../../src/base/count';
import type { Store } from '../store/store';

export function storySwitch(store: Store): TemplateResult | typeof nothing {
  if (!store.hasStory) return nothing;
  const total = store.run!.columns.length;
  // Hide the count in a perspective, because it would reveal how many events are still to come.
  const storyTitle =
    store.run!.seenBy === undefined && store.storyPosition !== undefined
      ? `The ${grouped(store.storyPosition.rows)} steps that explain what happened`
      : 'The steps that explain what happened';
  const choice = (story: boolean, label: string, title: string): TemplateResult => html`<button
    role="radio"
    aria-checked=${String(store.showsStory === story)}
    tabindex=${store.showsStory === story ? 0 : -1}
    title=${`${title} (Y)`}
    @click=${() => setShowStory(store, story)}
  >${label}</button>`;
  return html`<div class="story-choice" role="radiogroup" aria-label="Events on the diagram" @keydown=${(event: KeyboardEvent) => onKey(event, store)}>
    ${choice(true, 'Story', storyTitle)}${choice(false, 'Everything', store.run!.seenBy === undefined ? `All ${grouped(total)} events` : 'All events')}
  </div>`;
}

export function toggleStory(store: Store): void {
  if (!store.hasStory)
    return store.refuse(
      store.run?.complete === false
        ? 'The story is available when the run is finished'
        : 'The story of this run already has all events',
    );
  setShowStory(store, !store.showsStory);
}

function setShowStory(store: Store, story: boolean): void {
  store.setView({ show: story ? 'story' : 'everything' });
  store.announce(story ? 'The story is shown' : 'All events are shown');
}

/** Arrow keys change the selection, as in any radio group, instead of stepping. */
function onKey(event: KeyboardEvent, store: Store): void {
  if (!event.key.startsWith('Arrow')) return;
  event.preventDefault();
  event.stopPropagation();
  const group = event.currentTarget as HTMLElement;
  setShowStory(store, !store.showsStory);
  group.querySelectorAll<HTMLElement>('button')[store.showsStory ? 0 : 1]?.focus();
}
