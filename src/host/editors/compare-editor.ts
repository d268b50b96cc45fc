/**
 * A read-only custom editor that compares two runs. Its URI names both sides (see compare-address.ts) and
 * has no backing file. The comparison is recomputed whenever either side changes.
 */
import { Disposable, Uri, ViewColumn, commands, window } from 'vscode';
import type { CustomDocument, CustomReadonlyEditorProvider, ExtensionContext } from 'vscode';
import { namesOf, queryOf, readQuery, swapped } from '../compare/compare-address';
import type { ComparisonAddress } from '../compare/compare-address';
import type { ComparisonFeed } from '../compare/compare-feed';
import { fileOf, watchRunFiles, resourceOf } from '../compare/compare-commit';
import { failedSide, openOriginal, openSide } from '../compare/compare-sides';
import { restorePreviousTexts } from '../documents/previous-texts';
import { openSource } from '../open';
import type { Host } from '../host';
import { activeFile } from '../active-file';
import { registerStubFileSystem } from '../no-files';
import { openLayouts } from '../recording/layouts';
import { RequestError } from '../view/channel';
import { openView } from './view-page';

const COMPARISON_EDITOR = 'faultline.comparison';
const SCHEME = 'faultline-comparison';

interface ComparisonDocument extends CustomDocument {
  readonly address: ComparisonAddress;
  readonly feed: ComparisonFeed;
  /** Returns the file whose problems the view shows. */
  fileWithProblems(): Uri;
}

export function registerComparisons(host: Host, memory: ExtensionContext['workspaceState']): Disposable {
  const layouts = openLayouts(memory);
  restorePreviousTexts(memory);

  const open = async (uri: Uri): Promise<ComparisonDocument> => {
    const address = readQuery(uri.query);
    if (address === undefined) throw new Error('This address doesn’t say what to compare.');
    const { openComparison } = await import('../compare/compare-feed');
    const opened = await Promise.allSettled(
      [address.left, address.right].map((side) => openSide(side, layouts, host.onError)),
    );
    if (opened.every((each) => each.status === 'rejected')) throw opened[0]!.reason;
    const sides = opened.map((each) => (each.status === 'fulfilled' ? each.value : failedSide(each.reason)));
    const addresses = [address.left, address.right];
    const originals = await Promise.all(
      addresses.map(async (side, k) => {
        const isOtherSide = side.original !== undefined && side.original === addresses[1 - k]!.before;
        return isOtherSide ? sides[1 - k] : openOriginal(side, host.onError);
      }),
    );
    const owned = new Set([...sides, ...originals].filter((side) => side !== undefined));
    const names = namesOf(address);
    const feed = openComparison(
      { feed: sides[0]!.feed, name: names.left, original: originals[0]?.feed },
      { feed: sides[1]!.feed, name: names.right, original: originals[1]?.feed },
      host.onError,
    );
    const fileWithProblems = (): Uri =>
      Uri.parse(
        (sides[1]!.feed.problems.length > 0 && sides[0]!.feed.problems.length === 0 ? address.right : address.left).uri,
        true,
      );
    return { uri, address, feed, fileWithProblems, dispose: () => Disposable.from(feed, ...owned).dispose() };
  };

  const provider: CustomReadonlyEditorProvider<ComparisonDocument> = {
    openCustomDocument: open,
    resolveCustomEditor({ uri, address, feed, fileWithProblems }, panel) {
      openView(host, panel, {
        uri,
        feed,
        showProblem: () => openSource(fileWithProblems()),
        async perspective({ compared, info }, node) {
          if (compared === undefined) throw new RequestError('One of the two runs is missing.');
          const { comparedPerspective } = await import('../view/compare-queries');
          return comparedPerspective(compared.comparison, info.comparison!, node);
        },
        async swapSides() {
          const { viewColumn } = panel;
          await openComparisonOf(swapped(address), viewColumn);
          panel.dispose();
        },
      });
    },
  };

  /** Returns a command's target file: its argument, or else the file of the active diagram or text editor. */
  const targetOf = (argument: unknown): Uri | undefined => {
    if (argument instanceof Uri) return argument;
    if (argument !== null && typeof argument === 'object' && 'uri' in argument && argument.uri instanceof Uri)
      return argument.uri;
    return activeFile(host.views);
  };
  return Disposable.from(
    registerStubFileSystem(SCHEME),
    window.registerCustomEditorProvider(COMPARISON_EDITOR, provider, { supportsMultipleEditorsPerDocument: true }),
    commands.registerCommand('faultline.compareWith', async (argument: unknown, selected: unknown) => {
      const selectedUris = Array.isArray(selected) ? selected.filter((each): each is Uri => each instanceof Uri) : [];
      const [left, right] = selectedUris;
      if (selectedUris.length === 2)
        return openComparisonOf({ left: { uri: left!.toString() }, right: { uri: right!.toString() } });
      const view = host.views.active();
      const uri = targetOf(argument);
      const { explainedOf } = await import('../../trace/span-report/explained');
      const explained = view?.feed.run && explainedOf(view.feed.run.trace);
      if (view !== undefined && explained !== undefined && (uri ?? view.uri).toString() === view.uri.toString()) {
        const events = await (await import('../compare/compare-times')).compareTimesWith(host, view, explained);
        if (events === undefined) return;
        if (events.file !== undefined)
          return openComparisonOf({ left: { uri: view.uri.toString() }, right: { uri: events.file.toString() } });
      }
      if (uri === undefined || uri.scheme === SCHEME) {
        await window.showInformationMessage('Open a scenario or recording first.');
        return;
      }
      const { pickComparison } = await import('../compare/compare-pick');
      const address = await pickComparison(host, uri);
      if (address) await openComparisonOf(address);
    }),
    commands.registerCommand('faultline.compareWithCommit', async (argument: unknown) => {
      const uri = fileOf(resourceOf(argument) ?? targetOf(argument));
      if (uri === undefined) {
        await window.showInformationMessage(
          'Only saved scenarios and recordings can be compared with the last commit.',
        );
        return;
      }
      const { comparisonWithCommit: committed } = await import('../compare/compare-pick');
      const address = await committed(uri);
      if (address) await openComparisonOf(address);
    }),
    watchRunFiles(host.onError),
    commands.registerCommand('faultline.compare', (address: ComparisonAddress) => openComparisonOf(address)),
    commands.registerCommand('faultline.swapSides', async () => {
      const view = host.views.active();
      const address = view?.viewType === COMPARISON_EDITOR ? readQuery(view.uri.query) : undefined;
      if (view === undefined || address === undefined) return;
      await openComparisonOf(swapped(address), view.panel.viewColumn);
      view.panel.dispose();
    }),
  );
}

async function openComparisonOf(address: ComparisonAddress, column: ViewColumn = ViewColumn.Active): Promise<void> {
  const { left, right } = namesOf(address);
  const uri = Uri.from({
    scheme: SCHEME,
    path: `/${`${left} ⇄ ${right}`.replaceAll(/[\\/?#]/g, ' ')}`,
    query: queryOf(address),
  });
  await commands.executeCommand('vscode.openWith', uri, COMPARISON_EDITOR, column);
}
