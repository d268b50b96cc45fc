/** Resolves the figures of study notes to the scenarios that they show. */
import type { Uri } from 'vscode';
import { baseName } from '../../../base/files/relative-path';
import type { Gallery } from '../../../notes/course/gallery';
import type { FigureSource } from '../../../notes/matching/figures';
import { parseBlock } from '../../../notes/user/block';
import { scenarioOfPicture } from '../../../notes/user/inserted-picture';
import { PICTURE_SUFFIX, picturePath } from '../../../notes/user/picture-path';
import { bundledFallbackOf } from '../../../scenario/parse/base-path';
import { isBundled } from '../../bundled-files';
import { findScenario } from '../../documents/picture-scenario';
import { linkedFile } from '../../documents/run-address';
import { exists, readText } from '../../files';
import { uriOf } from '../../gallery';

/** Only bundled scenarios are cached, because another file can move without a change of the study notes. */
const bundledScenarios = new WeakMap<FigureSource, Uri>();

export async function scenarioOfFigure(gallery: Gallery, source: FigureSource, notes: Uri): Promise<Uri | undefined> {
  if (bundledScenarios.has(source)) return bundledScenarios.get(source);
  const scenario =
    source.kind === 'picture'
      ? await pictureScenario(gallery, source.src, notes)
      : await blockScenario(gallery, source.text, notes);
  if (scenario !== undefined && isBundled(scenario)) bundledScenarios.set(source, scenario);
  return scenario;
}

async function pictureScenario(gallery: Gallery, src: string, notes: Uri): Promise<Uri | undefined> {
  const path = picturePath(src);
  if (path === undefined) return undefined;
  const picture = linkedFile(path, notes);
  const svg = picture && (await readText(picture).catch(() => undefined));
  // Notes are often shared without their pictures. The link still has the scenario's id.
  if (picture === undefined || svg === undefined)
    return bundledUri(gallery, baseName(path).slice(0, -PICTURE_SUFFIX.length));
  const named = scenarioOfPicture(svg);
  return named === undefined ? undefined : findScenario(named, picture);
}

async function blockScenario(gallery: Gallery, text: string, notes: Uri): Promise<Uri | undefined> {
  const scenario = parseBlock(text).block?.scenario;
  if (scenario === undefined || !('path' in scenario)) return undefined;
  const file = linkedFile(scenario.path, notes);
  if (file !== undefined && (await exists(file))) return file;
  return bundledUri(gallery, bundledFallbackOf(scenario.path));
}

function bundledUri({ scenarios }: Gallery, id: string | undefined): Uri | undefined {
  const scenario = scenarios.find((each) => each.id === id);
  return scenario && uriOf(scenario);
}
