/**
 * Makes the diagrams in a Markdown preview interactive: a step bar, the caption of the current step, a dimmed
 * future and tooltips. VS Code runs this script in every preview (`markdown.previewScripts`). Without it, a diagram is
 * a static image with a caption.
 *
 * The preview re-renders while its document is edited, which removes these controls. They are then added again at the
 * same step.
 */
import { deferLoadWhileDrawing } from './defer-load';
import { attachStepper } from './stepper';

/** Current event of each figure. */
const steps = new WeakMap<Element, number>();

function addSteppers(): void {
  for (const diagram of document.querySelectorAll<HTMLElement>('.faultline-picture[data-faultline]')) {
    const figure = diagram.closest('figure');
    if (figure === null || figure.querySelector('.faultline-steps') !== null) continue;
    attachStepper(figure, diagram, steps.get(figure), (event) => steps.set(figure, event));
  }
}

function onContentChanged(): void {
  deferLoadWhileDrawing();
  addSteppers();
}

// The preview's own script inserts the content, either before or after this script runs.
new MutationObserver(onContentChanged).observe(document.documentElement, { childList: true, subtree: true });
onContentChanged();
