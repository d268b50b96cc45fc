/** The editor groups of a window. As in VS Code, a tab gets its panel when it is first shown, and a hidden page is retained. */
import type { Clock } from './clock';
import { Page } from './page';
import type { PageState } from './page';
import { EventEmitter, TabInputCustom, Uri, ViewColumn } from './values';
import type { TabInputText } from './values';
import { messagesIn } from '../../../../src/rpc/page';
import type { Packet, PageMessage, SlotMessage } from '../../../../src/rpc/page';

export interface Group {
  viewColumn: number;
  tabs: Tab[];
  activeTab: Tab | undefined;
}

export interface Tab {
  readonly input: TabInputText | TabInputCustom;
  /** The file that the tab shows. For a course tab, it is the lesson that its page has last revealed. */
  file: Uri;
  readonly group: Group;
  readonly state: PageState;
  panel?: Panel | undefined;
}

/** A message between the extension host and a page takes longer than a call to the window. */
const MESSAGE_MS = 5;
const PAGE_LOAD_MS = 50;

export class Panel {
  /** Undefined while the tab has the name of its file. */
  title: string | undefined;
  viewColumn: number | undefined;
  readonly options = { retainContextWhenHidden: true };
  visible = true;
  active = false;
  page: Page | undefined;
  /** The view that waits off screen. */
  mounted: { readonly slot: number; readonly page: Page; readonly file: string } | undefined;
  /** A test can replace this function, to connect a real page. */
  deliver = (packet: Packet): void => messagesIn(packet).forEach((message) => this.route(message));
  private slot: number | undefined;
  readonly viewStateChanged = new EventEmitter<void>();
  readonly disposed = new EventEmitter<void>();
  readonly received = new EventEmitter<unknown>();
  readonly onDidChangeViewState = this.viewStateChanged.event;
  readonly onDidDispose = this.disposed.event;
  readonly webview = {
    cspSource: '',
    html: '',
    asWebviewUri: (uri: Uri): Uri => uri,
    onDidReceiveMessage: this.received.event,
    postMessage: (packet: Packet): Promise<boolean> => {
      const hasPage = this.page !== undefined;
      this.clock.setTimeout(() => hasPage && this.page && this.deliver(packet), MESSAGE_MS);
      return this.clock.call(() => hasPage);
    },
  };

  constructor(
    private readonly clock: Clock,
    readonly viewType: string,
    private readonly tab: Tab,
    readonly reveal: () => void,
    readonly dispose: () => void,
  ) {}

  load(): void {
    this.show(undefined, new Page(this.send, this.tab.state), /data-file="([^"]*)"/.exec(this.webview.html)?.[1]);
    this.clock.setTimeout(() => this.page && this.send({ type: 'ready' }), PAGE_LOAD_MS);
  }

  readonly send = (message: SlotMessage): void =>
    void this.clock.setTimeout(() => this.received.fire(message), MESSAGE_MS);

  private route(message: PageMessage): void {
    const { mounted } = this;
    if (message.type === 'mount') {
      const { slot, data } = message;
      this.mounted = { slot, file: data.file, page: new Page((each) => this.send({ ...each, slot }), this.tab.state) };
    } else if (message.type === 'reveal') this.show(message.slot, mounted!.page, mounted!.file);
    else if (message.slot === this.slot) this.page?.receive(message);
    else if (message.slot === mounted?.slot) mounted?.page.receive(message);
  }

  private show(slot: number | undefined, page: Page, file: string | undefined): void {
    [this.slot, this.page, this.mounted] = [slot, page, undefined];
    if (file?.startsWith('faultline:')) this.tab.file = Uri.parse(file);
  }
}

export class Tabs {
  all: Group[] = [{ viewColumn: 1, tabs: [], activeTab: undefined }];
  activeTabGroup = this.all[0]!;
  readonly changed = new EventEmitter<{ opened: Tab[]; closed: Tab[]; changed: Tab[] }>();
  readonly onDidChangeTabs = this.changed.event;
  readonly onDidChangeTabGroups = new EventEmitter<void>().event;

  constructor(
    private readonly clock: Clock,
    private readonly resolve: (uri: Uri, panel: Panel) => Promise<void>,
  ) {}

  get tabs(): Tab[] {
    return this.all.flatMap(({ tabs }) => tabs);
  }

  async open(input: Tab['input'], column = ViewColumn.Active): Promise<void> {
    const { viewColumn } = this.activeTabGroup;
    const number = column === ViewColumn.Active ? viewColumn : column === ViewColumn.Beside ? viewColumn + 1 : column;
    if (number > this.all.length) this.all.push({ viewColumn: this.all.length + 1, tabs: [], activeTab: undefined });
    const group = this.all[number - 1] ?? this.all.at(-1)!;
    const isSame = (tab: Tab): boolean =>
      tab.input.constructor === input.constructor && tab.input.uri.toString() === input.uri.toString();
    await this.select(group.tabs.find(isSame) ?? this.add(group, input));
  }

  async select(tab: Tab): Promise<void> {
    this.activeTabGroup = tab.group;
    tab.group.activeTab = tab;
    this.changed.fire({ opened: [], closed: [], changed: [tab] });
    await this.updatePanels();
  }

  /** Replaces a tab in its group, as a rename and *Save As* do. */
  async replace(tab: Tab, uri: Uri): Promise<void> {
    const { input, group } = tab;
    const next = this.add(group, Object.assign(Object.create(Object.getPrototypeOf(input)), input, { uri }));
    if (group.activeTab === tab) group.activeTab = next;
    await this.close(tab);
  }

  async close(tab: Tab): Promise<void> {
    const { group, panel } = tab;
    group.tabs = group.tabs.filter((each) => each !== tab);
    if (group.activeTab === tab) group.activeTab = group.tabs.at(-1);
    if (group.tabs.length === 0 && this.all.length > 1) {
      this.all = this.all.filter((each) => each !== group);
      this.all.forEach((each, i) => (each.viewColumn = i + 1));
      if (this.activeTabGroup === group) this.activeTabGroup = this.all[0]!;
    }
    this.changed.fire({ opened: [], closed: [tab], changed: [] });
    if (panel !== undefined) panel.page = undefined;
    panel?.disposed.fire();
    await this.updatePanels();
  }

  async updatePanels(): Promise<void> {
    for (const tab of this.tabs) {
      const { input, group } = tab;
      const visible = group.activeTab === tab;
      const active = visible && group === this.activeTabGroup;
      if (tab.panel !== undefined) tab.panel.viewColumn = group.viewColumn;
      if (tab.panel === undefined) {
        if (!visible || !(input instanceof TabInputCustom)) continue;
        const panel = (tab.panel = new Panel(
          this.clock,
          input.viewType,
          tab,
          () => void this.select(tab),
          () => void this.close(tab),
        ));
        panel.active = active;
        panel.viewColumn = group.viewColumn;
        await this.resolve(input.uri, panel);
        panel.load();
      } else if (tab.panel.visible !== visible || tab.panel.active !== active) {
        Object.assign(tab.panel, { visible, active }).viewStateChanged.fire();
      }
    }
  }

  private add(group: Group, input: Tab['input']): Tab {
    const tab = { input, file: input.uri, group, state: {} };
    group.tabs.push(tab);
    this.changed.fire({ opened: [tab], closed: [], changed: [] });
    return tab;
  }
}
