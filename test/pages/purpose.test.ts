/**
 * Faultline's purpose: a reader steps through a diagram of messages, lost replies, clock readings and quorum votes, and
 * sees the chapter note beside it. This test reads a lesson with only *Next* and the answers, and counts only what is
 * on screen. The tests in lessons/ apply its rules to every lesson. If it fails, change the product.
 */
import { test } from 'vitest';
import { openLesson, readInEditor } from './lessons/editor';
import { MAIN_LESSONS, expectPurpose } from './lessons/purpose';

test.each([...MAIN_LESSONS.keys()])('%s shows its messages and its chapter note', async (id) => {
  const { run, contents } = await readInEditor(await openLesson(id));
  expectPurpose(id, run, contents);
});
