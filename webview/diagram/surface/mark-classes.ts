/** Classes that are toggled on elements that are already drawn. */
const MARKS = { dim: / dim\b/, ahead: / ahead\b/ };
export type Mark = keyof typeof MARKS;

export function withMark(className: string, name: Mark, enabled: boolean): string {
  if (enabled === MARKS[name].test(className)) return className;
  return enabled ? `${className} ${name}` : className.replace(MARKS[name], '');
}
