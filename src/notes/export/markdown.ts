/** Renders annotated runs as Markdown: a document, or slides separated by `---` for Marp and compatible tools. */
import { addTo } from '../../base/structures/collections';
import { markdownText } from '../markdown/markdown-text';
import { blocksMarkdown } from './blocks';
import { isSingleRunStudy } from './study';
import type { Study, StudyNote, StudyPicture, StudyRun } from './study';

export function studyMarkdown(study: Study): string {
  const { title, runs } = study;
  const parts = [`# ${markdownText(title)}`];
  for (const run of runs) {
    parts.push(...(isSingleRunStudy(study) ? [] : [`## ${markdownText(run.title)}`]), aboutMarkdown(run));
    for (const picture of run.pictures) if (picture.note < 0) parts.push(pictureMarkdown(picture));
    parts.push(...sectionsMarkdown(run));
    if (run.notes.length === 0) parts.push('*No notes yet.*');
  }
  return `${parts.join('\n\n')}\n`;
}

/** Returns one section per location. A rule separates its notes, so that a signature belongs only to the last note. */
function sectionsMarkdown({ notes, pictures }: StudyRun): string[] {
  const byLocation = new Map<string, number[]>();
  for (const [index, { where }] of notes.entries()) addTo(byLocation, where, index);
  return [...byLocation].flatMap(([where, indices]) => {
    const picture = pictures.find(({ note }) => indices.includes(note));
    return [
      `### ${markdownText(where)}`,
      ...(picture === undefined ? [] : [pictureMarkdown(picture)]),
      indices.map((index) => noteMarkdown(notes[index]!)).join('\n\n---\n\n'),
    ];
  });
}

export function slidesMarkdown(study: Study): string {
  const { title, runs } = study;
  const slides = isSingleRunStudy(study) ? [] : [`# ${markdownText(title)}`];
  for (const run of runs) {
    const generalNotes = run.notes.filter(({ event }) => event < 0);
    slides.push(
      [
        `## ${markdownText(run.title)}`,
        aboutMarkdown(run),
        ...generalNotes.map((note) => `**${markdownText(note.where)}**\n\n${noteMarkdown(note)}`),
      ].join('\n\n'),
    );
    for (const picture of run.pictures) {
      const note = run.notes[picture.note];
      slides.push(
        [
          `### ${markdownText(picture.words)}`,
          pictureMarkdown(picture),
          ...(note === undefined ? [] : [noteMarkdown(note)]),
        ].join('\n\n'),
      );
    }
  }
  return `---\nmarp: true\npaginate: true\n---\n\n${slides.join('\n\n---\n\n')}\n`;
}

function aboutMarkdown({ file, about = '', topics }: StudyRun): string {
  const source = [markdownText(file), ...(topics.length === 0 ? [] : [topics.map(markdownText).join(', ')])].join(
    ' · ',
  );
  return about === '' ? source : `${markdownText(about)}\n\n${source}`;
}

function pictureMarkdown({ words, address }: StudyPicture): string {
  return `![${markdownText(words)}](<${address}>)`;
}

function noteMarkdown({ blocks, by, see }: StudyNote): string {
  return [
    blocksMarkdown(blocks),
    ...(by === '' ? [] : [`*— ${markdownText(by)}*`]),
    ...(see === '' ? [] : [`See ${markdownText(see)}.`]),
  ].join('\n\n');
}
