// The index page of the site. It has no script, and embeds its style sheet and its icon.
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../shell.mjs';
import { importSource } from './import-source.mjs';

const { DARK, LIGHT, htmlText } = await importSource(`
  export { DARK, LIGHT } from './src/diagram/style';
  export { htmlText } from './src/notes/html-text';
`);

/** The colours are those of the player. */
const STYLE = `
:root { ${LIGHT}; color-scheme: light; }
@media screen and (prefers-color-scheme: dark) { :root { ${DARK}; color-scheme: dark; } }
body { margin: 0; background: var(--paper); color: var(--ink); font: 1rem/1.45 system-ui, -apple-system, 'Segoe UI', sans-serif; }
main { max-width: 60rem; margin: auto; padding: 1.25rem 1rem 2rem; overflow-wrap: break-word; }
h1 { display: flex; align-items: center; gap: 0.7rem; margin: 0; font-size: 2rem; }
h2 { margin: 1.5rem 0 0.6rem; font-size: 1.25rem; }
p { margin: 0.6rem 0; }
a { color: var(--accent); }
code { font-size: 0.9em; white-space: nowrap; }
nav ul { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(18rem, 100%), 1fr)); gap: 0.75rem; margin: 1rem 0 0; padding: 0; list-style: none; }
nav li { display: grid; }
nav a { padding: 0.7rem 0.9rem; border: 1px solid var(--lane); border-radius: 0.5rem; text-decoration: none; }
nav a:hover { border-color: var(--accent); }
nav b { display: block; margin-bottom: 0.2rem; font-size: 1.15rem; line-height: 1.25; }
nav span { display: block; color: var(--quiet); font-size: 0.9rem; }
`;

/**
 * @param {{ file: string, number: string, topic: string, subjects: string[] }[]} chapters
 * @param {string | undefined} address of the repository
 */
export function indexHtml(chapters, address) {
  const { description, engines } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
  const icon = `data:image/svg+xml;base64,${readFileSync(join(root, 'media/icons/faultline-store.svg'), 'base64')}`;
  const minVersion = /\d+\.\d+/.exec(engines.vscode)[0];
  return `<!doctype html>
<html lang="en">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="description" content="${htmlText(description)}">
<title>Faultline: distributed systems, step by step</title>
<link rel="icon" href="${icon}">
<style>${STYLE}</style>
</head>
<body>
<main>
<h1><img src="${icon}" alt="" width="44" height="44">Faultline</h1>
<p>Diagrams of distributed systems for readers of <cite>Designing Data-Intensive Applications</cite>.
Open a chapter, step through its scenarios, and predict what happens next.</p>
<nav aria-label="Chapters"><ul>
${chapters.map(chapterHtml).join('\n')}
</ul></nav>
<h2>Get the extension</h2>
<p>The Faultline extension for VS Code ${minVersion} or newer has more scenarios. It also saves your notes, injects more kinds of fault, and opens your own traces and logs.</p>
<p>${installationHtml(address)}</p>
</main>
</body>
</html>
`;
}

function chapterHtml({ file, number, topic, subjects }) {
  const title = `<span>${htmlText(number)}</span> <b>${htmlText(topic)}</b>`;
  return `<li><a href="${htmlText(file)}">${title} <span>${htmlText(subjects.join(' · '))}</span></a></li>`;
}

function installationHtml(address) {
  if (address === undefined)
    return 'To install it, run <code>npm run install-in-vscode</code> in a copy of Faultline’s source code. This command needs Node.js.';
  const releases = `<a href="${htmlText(address)}/releases">the latest release</a>`;
  return `To install it, download the <code>.vsix</code> file of ${releases}. In VS Code, press <b>F1</b>, run <i>Extensions: Install from VSIX…</i>, and select that file.`;
}
