/** Recognises and reads the Mermaid and PlantUML code blocks of a document. */
import type { TraceReader } from '../../formats/format';
import { formatById } from '../../formats/formats';
import type { Block } from '../../rpc/messages';
import { KIND } from '../../trace/trace';

export interface DiagramBlock {
  readonly kind: 'mermaid' | 'plantuml';
  readonly text: string;
}

const SOURCE_NOTICES = {
  mermaid: 'A Mermaid diagram is shown as its source, because only sequence diagrams are drawn.',
  plantuml: 'A PlantUML diagram is shown as its source, because it could not be read completely as a sequence diagram.',
};

export function sequenceDiagramOf(block: Block): DiagramBlock | undefined {
  const diagram = diagramOf(block);
  return diagram !== undefined && isSequenceDiagram(diagram) ? diagram : undefined;
}

/** Returns one sentence for each diagram language among blocks that are shown as text. */
export function sourceNoticesOf(blocks: readonly Block[]): string[] {
  const kinds = new Set(blocks.flatMap((block) => diagramOf(block)?.kind ?? []));
  return [...kinds].map((kind) => SOURCE_NOTICES[kind]);
}

export function readDiagram({ kind, text }: DiagramBlock): TraceReader {
  const reader = formatById(kind)!.read!({ fileName: 'Sequence diagram', isWhole: true });
  reader.feed(text);
  reader.finish();
  while (!reader.step());
  return reader;
}

function diagramOf(block: Block): DiagramBlock | undefined {
  if (block.kind !== 'code') return undefined;
  const { language, text } = block;
  if (language === 'mermaid') return { kind: 'mermaid', text };
  return language === 'plantuml' || language === 'puml' ? { kind: 'plantuml', text } : undefined;
}

/** PlantUML does not declare the type of a diagram, and other types have arrows too, so every line must parse. */
function isSequenceDiagram(diagram: DiagramBlock): boolean {
  if (diagram.kind === 'mermaid') return /^\s*sequenceDiagram\b/m.test(diagram.text);
  const { problems, trace } = readDiagram(diagram);
  return problems.length === 0 && trace.kind.subarray(0, trace.length).includes(KIND.send);
}
