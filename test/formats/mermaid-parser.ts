/** Checks a source with Mermaid's own parser. `--full` adds version 11, which VS Code ships and which loads slowly. */
import mermaid from 'mermaid';
import { IS_FULL } from '../sampling';

export async function parseMermaid(source: string): Promise<unknown> {
  if (IS_FULL) await parseWithVersion11(source);
  return mermaid.parse(source);
}

async function parseWithVersion11(source: string): Promise<void> {
  const [purify, mermaid11] = await Promise.all([import('dompurify'), import('mermaid-11')]);
  // Version 11 sanitizes the parsed title with DOMPurify, which has no methods without a DOM.
  Object.assign(purify.default, { addHook: () => {}, sanitize: (text: string) => text });
  await mermaid11.default.parse(source);
}
