/** Diagram blocks in Markdown: the HTML for VS Code's preview, and the language features for writing them. */
import MarkdownIt from 'markdown-it';
import * as vscode from 'vscode';
import type { BlockSteps } from '../../../src/rpc/block-steps';
import { assert, assertEqual, smokeTest, test } from './harness';
import { fileWith, inWorkspace, poll, problemsOf, removeFile } from './support';

type Renderer = ReturnType<typeof MarkdownIt>;
interface Exports {
  extendMarkdownIt(md: Renderer): Renderer;
}

smokeTest('renders a block with its pictures and step descriptions, and ships the preview script', async () => {
  const extension = vscode.extensions.getExtension<Exports>('faultline.faultline');
  assert(extension, 'the extension is not installed');
  const md = (await extension.activate()).extendMarkdownIt(new MarkdownIt());
  const render = (): string =>
    md.render('```faultline\nscenario: ch8/reply-lost.scenario.yaml\nstep: lose:1\n```\n', {
      currentDocument: inWorkspace('club.md'),
    });
  // The extension signals completion by refreshing the preview, and none is open here.
  await poll(() => !render().includes('faultline-wait'));
  const html = render();
  assertEqual(html.match(/<img /g)?.length, 3, 'a picture for each width');
  const steps = /data-faultline="([^"]+)"/
    .exec(html)?.[1]
    ?.replace(/&#(\d+);/g, (_, code: string) => String.fromCharCode(Number(code)));
  const { rows, step, link } = JSON.parse(steps ?? '') as BlockSteps;
  assertEqual([rows.length, step, link], [8, 14, 'ch8/reply-lost.scenario.yaml%23step%3D{}.faultline-place'], 'steps');
  assert(rows[3]![2].includes('reply is lost'), String(rows[3]));
  const scripts = (
    extension.packageJSON as { readonly contributes: { readonly 'markdown.previewScripts': readonly string[] } }
  ).contributes['markdown.previewScripts'];
  for (const script of scripts)
    assert(
      (await vscode.workspace.fs.readFile(vscode.Uri.joinPath(extension.extensionUri, script))).length > 0,
      script,
    );
});

test('provides diagnostics, a code lens and completion for a block', async () => {
  const blocks = [
    'scenario: ch8/reply-lost.scenario.yaml\nfrom: 12\n',
    'scenario: ch8/reply-lost.scenario.yaml\nuntil: 30',
    'scenario: ch8/none.scenario.yaml',
  ];
  const { uri } = await fileWith('blocks.md', blocks.map((block) => `\`\`\`faultline\n${block}\n\`\`\`\n`).join(''));
  const problems = await problemsOf(uri, (found) => found.length >= 2);
  assertEqual(
    problems.map(({ range }) => range.start.line),
    [7, 10],
    'lines with problems',
  );
  assert(problems[1]!.message.includes('the file ch8/none.scenario.yaml doesn’t exist'), problems[1]!.message);
  const lenses = await vscode.commands.executeCommand<vscode.CodeLens[]>('vscode.executeCodeLensProvider', uri, 10);
  assert(
    lenses.some(({ command }) => command?.title === 'Open at Step 12'),
    lenses.map(({ command }) => command?.title).join(),
  );
  const offered = async (line: number, character: number): Promise<string[]> =>
    (
      await vscode.commands.executeCommand<vscode.CompletionList>(
        'vscode.executeCompletionItemProvider',
        uri,
        new vscode.Position(line, character),
      )
    ).items.map(({ label }) => (typeof label === 'string' ? label : label.label));
  assert((await offered(3, 0)).includes('caption'), 'no keys');
  assert((await offered(1, 'scenario: '.length)).includes('ch8/reply-lost.scenario.yaml'), 'no files');
  await removeFile('blocks.md');
});
