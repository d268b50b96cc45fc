/**
 * The comment that ends a remark: `<!-- remark A 3fa2c1-9b07de-51c4aa: At the first lose of Reply -->`. It repeats the
 * letter only so that Git does not merge the last lines of two copies with different letters.
 */
import { fingerprintOf } from '../../base/hash';
import { parseLocationHeading } from '../user/location-heading';
import type { NoteLocation } from '../user/location-heading';
import { decodePath } from '../user/picture-path';
import { splitSent } from '../user/sent-heading';

export interface RemarkComment {
  /** The key of the run, which its pictures also have. */
  readonly run: string;
  /** The fingerprints of the note's author and text at the time of the insertion. */
  readonly author: string;
  readonly text: string;
  /** The location of the note, in the grammar of a notes file. */
  readonly address: string;
}

const COMMENT = /^<!-- remark (?:[A-Z]+ )?([\da-f]{6})-([\da-f]{6})-([\da-f]{6}): ([^<>]+) -->/;
/** Matches what could end the comment, and what an encoding of the document may lack. */
const UNSAFE = /[%<>]|[^ -~]+| (?= )/g;

export function formatComment({ run, author, text, address }: RemarkComment, letter: string | undefined): string {
  const encoded = address.replace(UNSAFE, encodeURIComponent).replaceAll('--', '%2D%2D');
  return `<!-- remark ${letter === undefined ? '' : `${letter} `}${run}-${author}-${text}: ${encoded} -->`;
}

/** Returns undefined for a damaged comment. */
export function parseComment(html: string): RemarkComment | undefined {
  const match = COMMENT.exec(html.trim().replace(/\s+/g, ' '));
  const address = match === null ? undefined : decodePath(match[4]!);
  if (match === null || address === undefined || parseAddress(address) === undefined) return undefined;
  return { run: match[1]!, author: match[2]!, text: match[3]!, address };
}

export function parseAddress(address: string): NoteLocation | undefined {
  const heading = address.replace(/(?: \((?:up to )?sent \w+\))+$/, '');
  const parsed = parseLocationHeading(heading);
  return parsed.ok ? splitSent(address.slice(heading.length), parsed.place).place : undefined;
}

export function authorKeyOf(author = ''): string {
  return fingerprintOf(author.normalize().replace(/\s+/g, ' ').trim());
}
