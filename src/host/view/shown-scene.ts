/** Asks a page which picture it shows. Only the page knows its default view and its folds. */
import type { PictureScene } from '../../rpc/picture';
import type { View } from './views';

/** A closed page never responds. */
const TIMEOUT_MS = 20_000;

const pending = new WeakMap<View, (scene: PictureScene) => void>();

/** Rejects with a message for the user. */
export function requestScene(view: View): Promise<PictureScene> {
  return new Promise((resolve, reject) => {
    const timer = setTimeout(() => reject(new Error('the diagram did not respond')), TIMEOUT_MS);
    pending.set(view, (scene) => {
      clearTimeout(timer);
      pending.delete(view);
      resolve(scene);
    });
    view.send({ type: 'command', command: 'reportScene' });
  });
}

export function receiveScene(view: View, scene: PictureScene): void {
  pending.get(view)?.(scene);
}
