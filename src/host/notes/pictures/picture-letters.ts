/** Compares the letters of a stored picture with its remarks, and removes letters without drawing the run again. */
import type { Uri } from 'vscode';
import { withoutLetters } from '../../../formats/svg/letters';
import { insertionsIn } from '../../../notes/remarks/inserted-remarks';
import type { InsertedRemark } from '../../../notes/remarks/inserted-remarks';
import { placesOf } from '../../../notes/remarks/places';
import { withLettersKey } from '../../../notes/user/inserted-picture';
import { writeVerified } from '../../write-file';
import { readPictures } from './picture-file';
import type { StoredPicture } from './picture-file';
import { lettersKeyOf } from './picture-plan';

export function hasLettersOf({ marker }: StoredPicture, remarks: readonly InsertedRemark[]): boolean {
  return marker.letters === lettersKeyOfRemarks(remarks);
}

/** `markdown` is the text that still has the remarks. Rejects with a `WriteError`. */
export async function removeLetters(
  document: Uri,
  markdown: string,
  isRemoved: (remark: InsertedRemark) => boolean,
): Promise<void> {
  const insertions = insertionsIn(markdown);
  const { files } = await readPictures(insertions.pictures, document);
  for (const { pictures, remarks } of placesOf(insertions, (path) => files.get(path)?.marker)) {
    const kept = remarks.filter((remark) => !isRemoved(remark));
    const letters = remarks.flatMap(({ letter }) =>
      kept.some((each) => each.letter === letter) ? [] : (letter ?? []),
    );
    if (letters.length === 0) continue;
    for (const file of pictures.map(({ path }) => files.get(path)!))
      // The letters of an outdated picture can belong to other remarks.
      if (hasLettersOf(file, remarks))
        await writeVerified(file.uri, withLettersKey(withoutLetters(file.svg, letters), lettersKeyOfRemarks(kept)));
  }
}

function lettersKeyOfRemarks(remarks: readonly InsertedRemark[]): string {
  return lettersKeyOf(remarks.map(({ letter, comment }) => ({ letter, address: comment?.address })));
}
