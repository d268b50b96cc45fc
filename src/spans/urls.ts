/** Splits URLs as spans record them, which may be relative or invalid. */

/** The second form is a password with an unescaped `/`, `?` or `#`. Digits before one of these are a port. */
const URL_USER = /(?<=[a-z\d]:\/\/)(?:[^\s/?#"]*|[^\s/?#:@"[]*:(?!\d+[/?#])[^\s@"]{1,200})@/gi;
/** An optional scheme, an optional host, and the path. */
const URL_PATH = /^(?:[a-z][a-z\d+.-]*:\/\/)?[^/?#]*([^?#]*)/i;

/** Returns the host and port of a URL. */
export function hostOf(url: string): string | undefined {
  return /^[a-z][a-z0-9+.-]*:\/\/([^/?#]+)/i.exec(withoutUser(url))?.[1];
}

/** Removes the user and the password of a URL. */
export function withoutUser(url: string): string {
  return url.includes('@') ? url.replace(URL_USER, '') : url;
}

/** Returns the path of a URL without its query string. */
export function urlPath(url: string): string | undefined {
  if (url.startsWith('/') && !url.includes('?') && !url.includes('#')) return url;
  return URL_PATH.exec(url)![1] || undefined;
}
