/**
 * <fl-under-way>: the in-flight messages, pending timers, active partitions and disk contents at the current step.
 *
 * Properties:
 * - `at`, `stepUs`: the snapshot, and the time of its step
 * - `timed`: whether the trace has timestamps
 * - `hasCrosses`: whether a `lose` event is only an author's cross
 * - `tOf`: returns the time of an event in microseconds
 *
 * Events: `go` {index}
 */
import { LitElement, css, html, nothing } from 'lit';
import type { TemplateResult } from 'lit';
import { repeat } from 'lit/directives/repeat.js';
import type { DiskAt, MessageInFlight, PartitionAt, PendingAt, TimerPending } from '../../../src/trace/labels/pending';
import { emit } from '../../ui/emit';
import { glyph } from '../../ui/glyphs';
import type { Glyph } from '../../ui/glyphs';
import { panelStyles } from '../../ui/styles/panel-styles';
import { truncatedLine } from '../../../src/base/wording/text';
import { grouped } from '../../../src/base/wording/count';
import { stepLabel } from '../../ui/step-label';
import { formatTime } from '../../../src/base/wording/time';

export class PendingPanel extends LitElement {
  static override properties = {
    at: { attribute: false },
    stepUs: { type: Number },
    timed: { type: Boolean },
    hasCrosses: { attribute: false },
    tOf: { attribute: false },
  };
  declare at: PendingAt | undefined;
  declare stepUs: number;
  declare timed: boolean;
  declare hasCrosses: boolean;
  declare tOf: (event: number) => number;

  constructor() {
    super();
    this.at = undefined;
    this.stepUs = 0;
    this.timed = true;
    this.hasCrosses = false;
    this.tOf = () => 0;
  }

  protected override render(): TemplateResult {
    const { at } = this;
    if (at === undefined) return html`<p class="empty">Looking for messages in flight…</p>`;
    return html`
      ${
        at.cuts.length === 0
          ? nothing
          : html`<section><h3>Network</h3><ul>${repeat(
              at.cuts,
              ({ start }) => start,
              (cut) => this.#partition(cut),
            )}</ul></section>`
      }
      ${this.#list(
        'Messages',
        at.messageCount,
        'No message is in flight.',
        repeat(
          at.messages,
          ({ send }) => send,
          (message) => this.#message(message),
        ),
        at.messages.length,
      )}
      ${this.#list(
        'Timers',
        at.timerCount,
        'No timer is running.',
        repeat(
          at.timers,
          ({ set }) => set,
          (timer) => this.#timer(timer),
        ),
        at.timers.length,
      )}
      ${at.disks.length === 0 ? nothing : html`<section><h3>Disks</h3>${at.disks.map((disk) => this.#disk(disk))}</section>`}
    `;
  }

  #list(title: string, count: number, emptyText: string, rows: unknown, shown: number): TemplateResult {
    return html`<section>
      <h3>${title}${count === 0 ? nothing : html` <span class="quiet">${grouped(count)}</span>`}</h3>
      ${count === 0 ? html`<p class="quiet none">${emptyText}</p>` : html`<ul>${rows}</ul>`}
      ${count > shown ? html`<p class="quiet none">and ${grouped(count - shown)} more</p>` : nothing}
    </section>`;
  }

  #message({ send, from, to, type, end, arrives }: MessageInFlight): TemplateResult {
    const loss = this.hasCrosses ? 'ends in a cross' : 'will be lost';
    const fate = this.timed
      ? `${arrives ? 'arrives' : loss} ${formatDelay(this.tOf(end) - this.stepUs)}`
      : arrives
        ? 'will arrive'
        : loss;
    return this.#row(
      arrives ? 'right' : 'lost',
      send,
      html`<bdi class="what">${truncatedLine(type, 40)}</bdi> <bdi>${truncatedLine(from, 24)}</bdi> → <bdi>${truncatedLine(to, 24)}</bdi>`,
      this.#since('sent', send),
      this.#endLink(end, fate),
    );
  }

  #endLink(event: number, label: string): TemplateResult {
    return html`<button class="link more" title=${`Go to ${stepLabel(event)}, where it ends`} @click=${() => this.#go(event)}>${label}</button>`;
  }

  #timer({ set, node, name, dueUs }: TimerPending): TemplateResult {
    const due = this.timed ? `due at ${formatTime(dueUs)}, ${formatDelay(dueUs - this.stepUs)}` : '';
    return this.#row(
      'timer',
      set,
      html`<bdi class="what">${truncatedLine(name, 40)}</bdi> <bdi>${truncatedLine(node, 24)}</bdi>`,
      this.#since('set', set),
      due === '' ? nothing : html`<span class="quiet more">${due}</span>`,
    );
  }

  #partition({ start, sides, end }: PartitionAt): TemplateResult {
    const until =
      end < 0 ? 'never heals' : this.timed ? `heals ${formatDelay(this.tOf(end) - this.stepUs)}` : 'will heal';
    return this.#row(
      'refused',
      start,
      html`<bdi class="what">${truncatedLine(sides, 200)}</bdi>`,
      this.#since('cut', start),
      end < 0 ? html`<span class="quiet more">${until}</span>` : this.#endLink(end, until),
    );
  }

  #disk({ node, files }: DiskAt): TemplateResult {
    return html`<h4><bdi>${truncatedLine(node, 40)}</bdi></h4>
      <ul>
        ${repeat(
          files,
          ({ file }) => file,
          ({ file, event, synced, deleted }) => {
            const status = deleted
              ? 'deleted; back after a power cut'
              : synced
                ? 'synced'
                : 'not synced: lost in a power cut';
            return this.#row(
              deleted ? 'lost' : synced ? 'counted' : 'none',
              event,
              html`<bdi class="what">${truncatedLine(file, 40)}</bdi>`,
              this.#since('written', event),
              html`<span class="more ${synced ? 'quiet' : ''}">${status}</span>`,
            );
          },
        )}
      </ul>`;
  }

  #row(glyphName: Glyph, event: number, content: TemplateResult, since: string, trailing: unknown): TemplateResult {
    return html`<li>
      <button class="row" title=${`Go to ${stepLabel(event)}`} @click=${() => this.#go(event)}>${glyph(glyphName)}<span class="words">${content} <span class="quiet">${since}</span></span></button>
      ${trailing}
    </li>`;
  }

  #since(verb: string, event: number): string {
    if (!this.timed) return `${verb} in ${stepLabel(event)}`;
    const us = this.stepUs - this.tOf(event);
    return us > 0 ? `${verb} ${formatTime(us)} ago` : `${verb} just now`;
  }

  #go(event: number): void {
    emit(this, 'go', { index: event });
  }

  static override styles = [
    panelStyles,
    css`
      :host {
        padding: 4px 0 8px;
      }
      h3,
      h4,
      .none {
        padding: 4px 10px 1px;
      }
      h4 {
        font-weight: 400;
        color: var(--vscode-descriptionForeground);
      }
      ul {
        list-style: none;
      }
      li {
        display: flex;
        flex-wrap: wrap;
        align-items: baseline;
        padding-inline: 4px 10px;
      }
      .row {
        flex: 1 1 190px;
        width: auto;
      }
      .words {
        min-width: 0;
        overflow-wrap: anywhere;
      }
      .what {
        font-weight: 700;
      }
      .more {
        margin-inline-start: 26px;
      }
      .link {
        color: var(--vscode-textLink-foreground);
        text-decoration: underline;
        text-underline-offset: 2px;
      }
    `,
  ];
}

function formatDelay(us: number): string {
  return us > 0 ? `in ${formatTime(us)}` : 'now';
}

if (!customElements.get('fl-under-way')) customElements.define('fl-under-way', PendingPanel);

declare global {
  interface HTMLElementTagNameMap {
    'fl-under-way': PendingPanel;
  }
}
