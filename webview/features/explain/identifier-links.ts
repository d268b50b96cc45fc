/** The identifiers of the selected span. Each is a link to the diagram of its requests. */
import { html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { oneLine } from '../../../src/base/wording/text';
import { identifierText } from '../../../src/trace/identifier';
import type { Identifier } from '../../../src/trace/identifier';
import type { Transport } from '../../store/host/transport';
import type { Run } from '../../store/store';
import { focusDiagram } from '../../ui/keyboard/focus-diagram';
import type { SelectedSpan } from './selected-span';

export function identifierLinks(
  { info }: Run,
  { detail, trace }: SelectedSpan,
  transport: Transport,
): TemplateResult | typeof nothing {
  const { identifiers = [] } = detail ?? {};
  // A file with one trace has no other requests.
  if (identifiers.length === 0 || info.executions === undefined) return nothing;
  const follow = (identifier: Identifier): void => {
    // The next run replaces the clicked button.
    focusDiagram();
    transport.send({ type: 'followIdentifier', identifier, from: trace });
  };
  const link = (identifier: Identifier): TemplateResult =>
    html`<button class="link" title="Draw the requests that record this identifier" @click=${() => follow(identifier)}
      >Follow <bdi>${oneLine(identifierText(identifier))}</bdi></button>`;
  return html`<p class="actions identifiers">${identifiers.map(link)}</p>`;
}
