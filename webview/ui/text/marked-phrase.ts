/** Renders a plain text with its highlighted phrase. */

export function withMarkedPhrase(text: string, phrase = ''): (string | HTMLElement)[] {
  const start = text.indexOf(phrase);
  if (phrase === '' || start < 0) return [text];
  const mark = document.createElement('mark');
  mark.textContent = phrase;
  return [text.slice(0, start), mark, text.slice(start + phrase.length)];
}
