/** Saves a failing run that a search found as a scenario file beside the checked scenario. */
import { createScenario } from '../documents/create-scenario';
import { nameOf } from '../files';
import type { Host } from '../host';
import type { View } from '../view/views';

/** Writes the file under an unused name, and opens its diagram at `event`. */
export async function saveFailingRun(host: Host, { uri }: View, text: string, event: number): Promise<void> {
  const name = nameOf(uri).replace(/\.scenario\.yaml$/, '-failure.scenario.yaml');
  await createScenario(host, { name, origin: uri, text: () => text, event: () => event });
}
