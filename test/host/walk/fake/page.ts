/** The page of a diagram: it records what the host sends, and reports its step as the real page does. */
import type {
  DocumentInfo,
  HostMessage,
  PinnedNote,
  QuotedPassages,
  ViewMessage,
  WhatIfState,
} from '../../../../src/rpc/messages';
import type { NoteDefaults, NoteOffer, NoteQuery, NoteToWrite, NoteWritten } from '../../../../src/rpc/note-draft';
import type { SourceState } from '../../../../src/rpc/source-state';
import type { VariantList, VariantOutcome } from '../../../../src/rpc/variants';
import type { TogetherNote } from '../../../../src/trace/file-parts';
import type { PictureScene } from '../../../../src/rpc/picture';

/** The part of the view state that outlives a reload. */
export interface PageState {
  draft?: NoteToWrite | undefined;
}

export class Page {
  run = -1;
  executions: DocumentInfo['executions'];
  notes: readonly PinnedNote[] = [];
  /** The packed columns of the run. */
  events = '';
  length = 0;
  quoted: QuotedPassages | undefined;
  step = 0;
  source: SourceState | undefined;
  variants: VariantList | undefined;
  togetherNotes: readonly TogetherNote[] | undefined;
  /** The result of the latest request for an outcome. */
  outcome: VariantOutcome | undefined;
  whatIf = '';
  keepTarget: WhatIfState['target'] | undefined;
  offer: NoteOffer | undefined;
  defaults: NoteDefaults | undefined;
  /** The commands that the host has sent. */
  commands: string[] = [];
  /** How the shown picture differs from a plain space-time diagram. */
  scene: Partial<PictureScene> = {};
  /** The SVG of *Copy Picture*. */
  copied: string | undefined;
  /** The errors in the note form. */
  formErrors: string[] = [];

  constructor(
    readonly send: (message: ViewMessage) => void,
    readonly state: PageState,
  ) {}

  goTo(step: number): void {
    this.step = Math.min(step, this.length - 1);
    this.send({ type: 'stepped', run: this.run, step: this.step });
  }

  saveNote(note: NoteToWrite): void {
    this.state.draft = note;
    this.send({ type: 'request', id: 1, method: 'writeNote', args: { run: this.run, note } });
  }

  requestOutcome(address: string): void {
    this.send({ type: 'request', id: 2, method: 'variantOutcome', args: { run: this.run, address } });
  }

  requestDefaults(args: NoteQuery): void {
    this.send({ type: 'request', id: 4, method: 'noteDefaults', args });
  }

  receive(message: HostMessage): void {
    if (message.type === 'open')
      Object.assign(this, { run: message.run, events: '', length: 0, variants: undefined, togetherNotes: undefined });
    if (message.type === 'open') this.executions = message.info.executions;
    if (message.type === 'annotations') [this.variants, this.togetherNotes] = [message.variants, message.togetherNotes];
    if (message.type === 'open' || message.type === 'annotations') this.notes = message.notes;
    else if (message.type === 'columns') {
      this.events += Buffer.from(message.chunk.packed).toString('hex');
      this.length += message.chunk.count;
    } else if (message.type === 'complete') this.goTo(this.step);
    else if (message.type === 'goTo') this.goTo(message.event);
    else if (message.type === 'whatIf') [this.whatIf, this.keepTarget] = [message.state.words, message.state.target];
    else if (message.type === 'source') this.source = message.state;
    else if (message.type === 'writeNote') this.offer = message.offer;
    else if (message.type === 'command' && message.command === 'reportScene') this.reportScene();
    else if (message.type === 'command') this.commands.push(message.command);
    else if (message.type === 'passages') this.quoted = message.quoted;
    else if (message.type === 'predict' || message.type === 'hideFuture') this.commands.push(message.type);
    else if (message.type === 'showPage') this.commands.push(`showPage ${message.see}`);
    else if (message.type === 'failure') this.formErrors.push(message.message);
    else if (message.type === 'response' && message.id === 2) this.outcome = message.result as VariantOutcome;
    else if (message.type === 'response' && message.id === 4) this.defaults = message.result as NoteDefaults;
    else if (message.type === 'response' && message.id === 5) this.copied = message.result as string | undefined;
    else if (message.type === 'response') this.onNoteWritten(message.result as NoteWritten);
  }

  /** Responds to the latest command, if it needs the whole picture. */
  sharePicture(): void {
    const whole = { events: Int32Array.from({ length: this.length }, (_, event) => event), total: this.length };
    const scene = { ...this.shownScene(), parts: { whole } };
    const command = this.commands.pop();
    if (command === 'copyPicture')
      this.send({ type: 'request', id: 5, method: 'pictureOf', args: { scene, part: 'whole' } });
    else if (command === 'copyMermaid') this.send({ type: 'picture', use: command, scene });
    else if (command === 'exportPicture') this.send({ type: 'picture', use: 'save', scene });
  }

  private reportScene(): void {
    this.send({ type: 'picture', use: 'report', scene: this.shownScene() });
  }

  private shownScene(): PictureScene {
    const lists = { laneOrder: [], hiddenLanes: [], pins: [], places: [], folds: [], parts: {} };
    const view = { spacing: 'even', timeDirection: 'down', clocks: 'recorded', dark: false, unplaced: -1 } as const;
    return { run: this.run, step: this.step, ...lists, ...view, ...this.scene };
  }

  private onNoteWritten({ problem }: NoteWritten): void {
    if (problem !== '') return void this.formErrors.push(problem);
    this.state.draft = undefined;
    this.send({ type: 'viewChanged', view: {} });
  }
}
