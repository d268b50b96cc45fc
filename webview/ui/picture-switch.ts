/** The toolbar button that switches between a main picture and the messages. */
import { html } from 'lit';
import type { TemplateResult } from 'lit';
import { icon } from './icon';

export function pictureSwitch(showsMain: boolean, toggle: () => void): TemplateResult {
  const name = showsMain ? 'Messages' : 'Panel';
  const action = `Show the ${name.toLowerCase()}`;
  return html`<button class="panels-toggle" aria-label=${action} title=${action}
    @click=${toggle}>${icon('arrow-swap')}<span>${name}</span></button>`;
}
