/** Classes that are toggled on elements that are already drawn. */
const MARKS = { dim: / dim\b/, ahead: / ahead\b/ };
export type Mark = keyof typeof MARKS;

export function hasMark(className: string, name: Mark): boolean {
  return MARKS[name].test(className);
}

export function withMark(className: string, name: Mark, enabled: boolean): string {
  if (enabled === hasMark(className, name)) return className;
  return enabled ? `${className} ${name}` : className.replace(MARKS[name], '');
}
