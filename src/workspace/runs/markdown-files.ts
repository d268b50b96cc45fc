/** Decides which files of a deck are read as Markdown. The others are runs. */
import { repairText } from '../../notes/encoding/repair';
import { MAX_TEXT_BYTES, TEXT_FILE, isStudyText, looksLikeLog } from '../../notes/matching/plain-text';
import { MARKDOWN_FILE } from '../../notes/user/notes-name';
import { PageError } from '../page-error';
import type { Environment } from '../environment';

const UNSAVED_TAB = /^untitled:[^.]*$/;
const HEADING = /^\uFEFF?#{1,6} \S/m;

/** The content decides for a `.txt` file and for an unsaved tab. */
export async function isMarkdown(environment: Environment, address: string): Promise<boolean> {
  if (MARKDOWN_FILE.test(address)) return true;
  const text = await plainTextOf(environment, address);
  if (text === undefined || looksLikeLog(text)) return false;
  const isOnTopic = isStudyText(text, environment.nameOf(address));
  const { detectFormat } = await import('../../formats/formats');
  // Notes can contain a sample of a format, such as a Mermaid diagram.
  if (detectFormat(text) !== undefined) return isOnTopic && HEADING.test(text);
  if (isOnTopic || HEADING.test(text) || UNSAVED_TAB.test(address)) return true;
  return (await environment.studyPathOf?.(address, text)) !== undefined;
}

async function plainTextOf(environment: Environment, address: string): Promise<string | undefined> {
  try {
    const isSmallTextFile =
      TEXT_FILE.test(address) && (await environment.readBytes(address, MAX_TEXT_BYTES)) !== undefined;
    if (!isSmallTextFile && !UNSAVED_TAB.test(address)) return undefined;
    return repairText(await environment.readText(address)).text;
  } catch (error) {
    // The page of the file reports the error.
    if (error instanceof PageError) return undefined;
    throw error;
  }
}
