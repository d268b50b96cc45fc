/** Derives the lesson of a scenario from its run, on first use after the run has finished. */
import type { World } from '../../kernel/world';
import type { Lesson } from '../../trace/lesson';
import type { Trace } from '../../trace/trace';
import type { Scenario } from '../scenario';
import { findDecisive } from './verdict';

export function createLesson({ verdict }: Scenario, world: World, trace: Trace): Lesson {
  return { decisive: onceOver(() => verdict && findDecisive(verdict, world, trace)) };

  function onceOver<T>(derive: () => T | undefined): () => T | undefined {
    let cached: { readonly value: T | undefined } | undefined;
    return () => (world.over === undefined ? undefined : (cached ??= { value: derive() }).value);
  }
}
