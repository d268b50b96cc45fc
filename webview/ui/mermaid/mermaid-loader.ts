/**
 * Loads Mermaid lazily. An element of the page provides the URL and the CSP nonce as `data-mermaid-src` and
 * `data-nonce`, because the browser hides the `nonce` attribute from scripts.
 */
import type { MermaidBundle } from './mermaid-bundle';

let loading: Promise<MermaidBundle> | undefined;

/** Loads the bundle once. After a failure, the next call retries. */
export function loadMermaid(): Promise<MermaidBundle> {
  loading ??= load().catch((error: unknown) => {
    loading = undefined;
    throw error;
  });
  return loading;
}

function load(): Promise<MermaidBundle> {
  const config = document.querySelector<HTMLElement>('[data-mermaid-src]');
  return new Promise((resolve, reject) => {
    if (loaded()) return resolve(loaded()!);
    if (!config) return reject(new Error('The page does not say where Mermaid is.'));
    const script = document.createElement('script');
    script.nonce = config.dataset['nonce'] ?? '';
    script.src = config.dataset['mermaidSrc'] ?? '';
    script.addEventListener('load', () => {
      const bundle = loaded();
      if (bundle) resolve(bundle);
      else reject(new Error('Mermaid was loaded but did not start.'));
    });
    script.addEventListener('error', () => {
      script.remove();
      reject(new Error('Mermaid could not be loaded.'));
    });
    document.head.append(script);
  });
}

function loaded(): MermaidBundle | undefined {
  return (globalThis as { faultlineMermaid?: MermaidBundle }).faultlineMermaid;
}
