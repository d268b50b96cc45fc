/** Groups the pictures and remarks of a document into places. The pictures of a place have the same letters. */
import type { PictureMarker } from '../user/inserted-picture';
import type { InsertedRemark, Insertions, LinkedPicture } from './inserted-remarks';
import { keyedAddress } from './keyed-address';
import type { PinnedRemark } from './letters';

/** The different diagrams of one run in one section, and their remarks. */
export interface Place {
  readonly run: string;
  readonly pictures: LinkedPicture[];
  readonly remarks: InsertedRemark[];
}

type MarkerOf = (path: string) => Pick<PictureMarker, 'run' | 'kind'> | undefined;

/** A picture without a marker has no place. */
export function placesOf({ pictures, remarks }: Insertions, markerOf: MarkerOf): Place[] {
  const places: Place[] = [];
  const placeOf = new Map<LinkedPicture | undefined, Place>();
  for (const picture of pictures) {
    const marker = markerOf(picture.path);
    if (marker === undefined) continue;
    const isSibling = ({ path, section }: LinkedPicture): boolean =>
      section === picture.section && markerOf(path)!.kind !== marker.kind;
    const previous = places.findLast(({ run }) => run === marker.run);
    const place: Place = previous?.pictures.every(isSibling)
      ? previous
      : { run: marker.run, pictures: [], remarks: [] };
    if (place !== previous) places.push(place);
    place.pictures.push(picture);
    placeOf.set(picture, place);
  }
  for (const remark of remarks) {
    // A merge can put the picture of another run between a remark and its own picture.
    const own = places.filter(({ run }) => run === remark.comment?.run);
    const nearest = own.findLast((place) => place.pictures[0]!.line < remark.line) ?? own[0];
    (remark.comment === undefined ? placeOf.get(remark.picture) : nearest)?.remarks.push(remark);
  }
  return places;
}

/** Returns the remarks that repeat an earlier one of their place, apart from its letter. */
export function copiesIn({ remarks }: Place): InsertedRemark[] {
  const keys = remarks.map(({ author, comment, location, words, textKey, isDamaged, letter }) =>
    JSON.stringify([author, comment ? keyedAddress(comment.address) : location, words, textKey, isDamaged && letter]),
  );
  return remarks.filter((_, k) => keys.indexOf(keys[k]!) < k);
}

/** Returns the remarks of all places of a run. A remark without a comment and a picture may belong to any run. */
export function remarksOnRun(
  remarks: readonly InsertedRemark[],
  run: string,
  pictures: readonly LinkedPicture[],
): InsertedRemark[] {
  return remarks.filter(({ comment, picture }) =>
    comment ? comment.run === run : picture === undefined || pictures.includes(picture),
  );
}

/** Returns the remarks of a place that are directly below the picture of another one. */
export function straysIn({ pictures, remarks }: Place): InsertedRemark[] {
  return remarks.filter(({ picture }) => picture !== undefined && !pictures.includes(picture));
}

/** The sentences have no text of a remark, because they can end up in a build log. */
export function damageWarnings(remarks: readonly InsertedRemark[]): string[] {
  return remarks
    .filter(({ isDamaged, picture }) => isDamaged && picture !== undefined)
    .map(
      ({ line }) =>
        `The inserted note at line ${line + 1} is not attached to an event, because its comment is damaged or missing.`,
    );
}

export function missingEventWarning({ letter, line, isUnconfirmed }: Omit<PinnedRemark, 'event'>): string {
  const reason = isUnconfirmed
    ? 'it does not store its line, and several lines fit. Confirm the step of the original note if the diagram asks for that, and refresh the document'
    : 'the diagram does not have its event';
  return `Inserted note ${letter} at line ${line + 1} has no mark, because ${reason}.`;
}
