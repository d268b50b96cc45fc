/** Draws sequence diagrams for tests, and reads their elements. */
import { runToEnd } from '../../../src/base/job';
import { sceneOf } from '../../../src/diagram/content/scene-of';
import { sequenceDiagramOf } from '../../../src/diagram/content/sequence/diagram';
import type { SequencePart } from '../../../src/diagram/content/sequence/selection';
import type { SvgNode } from '../../../src/diagram/sequence/draw/svg-node';
import type { Box } from '../../../src/diagram/sequence/layout/metrics';
import { layOutSequence } from '../../../src/diagram/sequence/layout/plan';
import type { SequenceLayout } from '../../../src/diagram/sequence/layout/plan';
import { ownersOf } from '../../../src/diagram/structure/part';
import { storyEvents } from '../../../src/trace/story/story';
import type { Trace } from '../../../src/trace/trace';
import { bundledFiles, idOf } from '../../bundled';
import { scenarioStory } from '../defects/stories';
import type { Story } from '../defects/stories';

const FILES = bundledFiles('.scenario.yaml');
export const VIEWPORT = { widthPx: 640, heightPx: 480 };

export function storyNamed(id: string): Story {
  return scenarioStory(FILES.find(({ path }) => idOf(path) === id)!);
}

export function storyPart({ noted, trace }: Omit<Story, 'id'>): SequencePart & { readonly events: number[] } {
  const part = { story: true, events: Array.from(storyEvents(trace, noted)) };
  return { ...part, laneOwners: ownersOf(trace, part) };
}

export function layoutOf(trace: Trace, part: SequencePart = {}): SequenceLayout {
  return layOutSequence(sequenceDiagramOf(runToEnd(sceneOf(trace)), part), VIEWPORT);
}

/** Returns the elements that have all of the classes, in document order. */
export function select(nodes: SvgNode['content'], ...classes: string[]): SvgNode[] {
  if (typeof nodes === 'string') return [];
  return nodes.flatMap((node) => {
    const matches = classes.every((name) => node.className.split(' ').includes(name));
    return [...(matches ? [node] : []), ...select(node.content, ...classes)];
  });
}

export function textOf({ content }: SvgNode): string {
  return typeof content === 'string' ? content : content.map(textOf).join('');
}

export function numberOf({ attributes }: SvgNode, name: string): number {
  return Number(attributes[name]);
}

export function rectOf(rect: SvgNode): Box {
  const [left, top] = [numberOf(rect, 'x'), numberOf(rect, 'y')];
  return { left, top, right: left + numberOf(rect, 'width'), bottom: top + numberOf(rect, 'height') };
}
