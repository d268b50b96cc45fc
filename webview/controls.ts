/**
 * Registers the controls from the webview UI toolkit. The toolkit is no longer maintained, so only this file imports
 * it. Other files use only the tags and attributes below, and replacing the toolkit changes only this file.
 *
 * - `vscode-button` (appearance, disabled)
 * - `vscode-dropdown` with `vscode-option` (value, `change`)
 * - `vscode-progress-ring`
 */
import { html, ref, slotted } from '@microsoft/fast-element';
import {
  provideVSCodeDesignSystem,
  vsCodeButton,
  vsCodeDropdown,
  vsCodeOption,
  vsCodeProgressRing,
} from '@vscode/webview-ui-toolkit';
import type { Button, Option } from '@vscode/webview-ui-toolkit';

/**
 * The toolkit's templates without the content wrapper and the icon slots, which this page does not use and which make
 * up most of the DOM of a button or option. The button forwards only the attributes that this page sets.
 */
const button = html<Button>`<button
  class="control"
  part="control"
  ?disabled="${(x) => x.disabled}"
  aria-expanded="${(x) => x.ariaExpanded}"
  aria-label="${(x) => x.ariaLabel}"
  aria-pressed="${(x) => x.ariaPressed}"
  ${ref('control')}
><slot ${slotted('defaultSlottedContent')}></slot></button>`;
const option = html<Option>`<template
  aria-disabled="${(x) => x.ariaDisabled}"
  aria-posinset="${(x) => x.ariaPosInSet}"
  aria-selected="${(x) => x.ariaSelected}"
  aria-setsize="${(x) => x.ariaSetSize}"
  role="option"
><slot ${slotted('content')}></slot></template>`;

/** Defines the custom elements; call once before the page is built. */
export function defineControls(): void {
  provideVSCodeDesignSystem().register(
    vsCodeButton({ template: button }),
    vsCodeDropdown(),
    vsCodeOption({ template: option }),
    vsCodeProgressRing(),
  );
}
