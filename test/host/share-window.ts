/** Runs the entries of *Share…* with the real extension in a fake window, which also has a live diagram. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { onTestFinished } from 'vitest';
import type { Deck } from '../../src/player/deck';
import { createLiveTraces } from '../../src/receiver/received';
import type { LiveTraces } from '../../src/receiver/received';
import type { ReceiverModule } from '../../src/receiver/receiving';
import { root } from '../bundled';
import { batchOf } from '../receiver/requests';
import { Club, uriOf } from './club-window';
import { loadExtension } from './walk/fake/extension';
import type { Extension } from './walk/fake/extension';
import { HtmlPanel } from './walk/fake/html-panel';
import type { Page } from './walk/fake/page';
import { Uri, orInert } from './walk/fake/values';
import { CHOSEN_FOLDER, RECORDING } from './walk/fake/window';

/** `text` is '' if the command has shared nothing. */
export interface Output {
  readonly text: string;
  readonly deck?: Deck;
}

export const REVIEW = 'review.md';

const ENTRY = `
import { activate as start } from './activate';
import { registerCurrentTool } from './assistants/current-tool';
import { registerLive } from './live/live';
export const activate = (context) => start(context, {
  registerExtras: (host) => [registerLive(host, context, () => context.receiver), registerCurrentTool(host)],
  workers: { cores: () => 1 },
});`;
const MANIFEST: unknown = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));

let loaded: Promise<Extension> | undefined;

export class Sharer {
  readonly club: Club;
  /** Whether a save dialog returns the file that it proposes, and not one outside the workspace. */
  acceptsProposedFile = false;
  private clipboard = '';
  private traces: LiveTraces | undefined;
  private onLivePicture = (): void => {};
  private tool: { invoke(options: object, token: object): Promise<{ parts: { value: string }[] }> } | undefined;

  /** The window closes at the end of the test. */
  static async open(files: Record<string, string>): Promise<Sharer> {
    const sharer = new Sharer(await (loaded ??= loadExtension(ENTRY)), files);
    onTestFinished(() => sharer.window.close());
    return sharer;
  }

  private constructor(real: Extension, files: Record<string, string>) {
    const receiver = {
      openReceiver: (emit) => {
        const traces = (this.traces = createLiveTraces((event) => {
          emit(structuredClone(event));
          if (event.type === 'update' && event.picture !== undefined) this.onLivePicture();
        }));
        return {
          send(request) {
            if (request.type === 'start') emit({ type: 'started', ports: request.ports });
            else if (request.type !== 'stop') traces.handle(request);
          },
          end() {},
        };
      },
    } as ReceiverModule;
    const api = {
      env: orInert({ clipboard: { writeText: async (text: string) => void (this.clipboard = text) } }),
      extensions: orInert({
        getExtension: (id: string) => (id.startsWith('faultline') ? { packageJSON: MANIFEST } : undefined),
      }),
      lm: { registerTool: (_: string, tool: never) => ((this.tool = tool), { dispose() {} }) },
      LanguageModelTextPart: class {
        constructor(readonly value: string) {}
      },
      LanguageModelToolResult: class {
        constructor(readonly parts: unknown) {}
      },
    };
    const extension: Extension = {
      activate: (context, vscode, clock) => {
        const { window } = vscode as { window: { showSaveDialog(options: { defaultUri: Uri }): unknown } };
        const { showSaveDialog } = window;
        window.showSaveDialog = (options) =>
          this.acceptsProposedFile ? Promise.resolve(options.defaultUri) : showSaveDialog(options);
        return real.activate({ ...context, receiver }, { ...vscode, ...api }, clock);
      },
    };
    this.club = new Club(extension, { [REVIEW]: '# Review\n', ...files });
    this.window.pickItem = (items) =>
      items.find(({ label }) => /^(?:review\.md|Markdown with a Folder)/.test(label)) ?? items[0];
  }

  get window(): Club['window'] {
    return this.club.window;
  }

  get page(): Page {
    return this.window.tabs.tabs.find(({ panel }) => panel !== undefined)!.panel!.page!;
  }

  /** The files that the commands have written outside the workspace. */
  get exported(): string[] {
    return [...this.window.disk.files].flatMap(([path, text]) => (path.startsWith(CHOSEN_FOLDER) ? [text] : []));
  }

  async openRecording(name: string): Promise<void> {
    await this.club.settled(this.window.execute('vscode.openWith', uriOf(name), RECORDING));
  }

  async receive(otlpLines: string): Promise<void> {
    await this.club.run('receiveTraces');
    const drawn = this.nextLivePicture();
    for (const line of otlpLines.trim().split('\n')) this.traces!.ingest(batchOf(JSON.parse(line) as object));
    await drawn;
    await this.window.clock.settle();
  }

  async showTraces(traces: readonly string[]): Promise<void> {
    const drawn = this.traces && this.nextLivePicture();
    await this.club.settled(this.page.send({ type: 'showTraces', traces }));
    await drawn;
    await this.window.clock.settle();
  }

  async showView(scene: Page['scene']): Promise<void> {
    this.page.scene = scene;
    await this.club.settled(this.page.send({ type: 'viewChanged', view: { tab: scene.view ?? 'diagram' } }));
  }

  async askAssistant(): Promise<string> {
    return (await this.club.settled(this.tool!.invoke({ input: {} }, {}))).parts[0]!.value;
  }

  /** Resolves to the commands that *Share…* offers, without their prefix. */
  async entries(): Promise<string[]> {
    const { pickItem } = this.window;
    let commands: string[] = [];
    this.window.pickItem = (items) => void (commands = items.map((item) => Reflect.get(item, 'command') as string));
    await this.club.run('share');
    this.window.pickItem = pickItem;
    return commands.map((command) => command.replace('faultline.', ''));
  }

  /** Runs an entry, and accepts what it proposes. */
  async share(entry: string): Promise<Output> {
    const { window, page } = this;
    const before = new Map(window.disk.files);
    const review = this.club.textOf(REVIEW);
    Object.assign(window, { htmlPanel: undefined, savedName: `${entry}-${++window.dialogs}.json` });
    [this.clipboard, page.copied] = ['', undefined];
    await this.club.settled(window.tabs.open(window.tabs.tabs.find(({ panel }) => panel)!.input, 1));
    if (entry.startsWith('insert') && review === '# Review\n') window.listActions.unshift('change');
    const argument = entry === 'exportPicture' ? { part: 'whole', form: 'svg', theme: 'light' } : undefined;
    const finished = window.execute(`faultline.${entry}`, argument);
    await window.clock.settle();
    page.sharePicture();
    await this.club.settled(finished);
    const written = [...window.disk.files].flatMap(([path, text]) => (before.get(path) === text ? [] : [text]));
    const html =
      (window.htmlPanel as HtmlPanel | undefined)?.webview.html ?? written.find((text) => text.includes('id="deck"'));
    if (html !== undefined) {
      const panel = new HtmlPanel('', '');
      panel.webview.html = html;
      return { text: JSON.stringify(panel.deck), deck: panel.deck };
    }
    const inserted = this.club.textOf(REVIEW).replace(review, '');
    return { text: [this.clipboard, page.copied ?? '', inserted, ...written].join('') };
  }

  async refresh(): Promise<void> {
    await this.club.refresh(undefined, REVIEW);
  }

  /** The receiver has real timers. */
  private nextLivePicture(): Promise<void> {
    return new Promise((resolve) => (this.onLivePicture = resolve));
  }
}

export function pictureIn({ window }: Sharer): { readonly uri: Uri; readonly svg: string } {
  const [path, svg] = [...window.disk.files].find(([name]) => name.endsWith('.faultline.svg'))!;
  return { uri: Uri.file(path), svg };
}
