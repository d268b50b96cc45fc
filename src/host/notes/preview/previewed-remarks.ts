/** Finds the remarks of one picture among the tokens of the Markdown preview. */
import type { Token } from 'markdown-it';
import type { Uri } from 'vscode';
import { insertionsOf } from '../../../notes/remarks/inserted-remarks';
import type { InsertedRemark } from '../../../notes/remarks/inserted-remarks';
import { placesOf } from '../../../notes/remarks/places';
import type { Place } from '../../../notes/remarks/places';
import { readPictures } from '../pictures/picture-file';

/** The pending reads, which the pictures of one render share. A later drawing reads the files again. */
const placesByTokens = new WeakMap<readonly Token[], Promise<(Place | undefined)[]>>();

/** `index` counts the inserted pictures of the document. */
export async function previewedRemarks(
  tokens: readonly Token[],
  index: number,
  document: Uri,
): Promise<readonly InsertedRemark[]> {
  if (!placesByTokens.has(tokens))
    placesByTokens.set(
      tokens,
      placeOfEachPicture(tokens, document).finally(() => placesByTokens.delete(tokens)),
    );
  return (await placesByTokens.get(tokens)!)[index]?.remarks ?? [];
}

async function placeOfEachPicture(tokens: readonly Token[], document: Uri): Promise<(Place | undefined)[]> {
  const insertions = insertionsOf(tokens);
  const { files } = await readPictures(insertions.pictures, document);
  const places = placesOf(insertions, (path) => files.get(path)?.marker);
  return insertions.pictures.map((picture) => places.find(({ pictures }) => pictures.includes(picture)));
}
