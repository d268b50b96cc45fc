/** Markdown documents whose diagrams all start with the same message. */
const diagram = (reply: string): string =>
  `\`\`\`mermaid\nsequenceDiagram\nclient->>store: write\nstore-->>client: ${reply}\n\`\`\`\n\n`;
export const section = (heading: string, ...replies: string[]): string =>
  `## ${heading}\n\n${replies.map(diagram).join('')}`;
