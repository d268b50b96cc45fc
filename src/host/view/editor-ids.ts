/** The view types of the custom editors, as in the manifest. */

export const SCENARIO_EDITOR = 'faultline.scenario';
export const TRACE_EDITOR = 'faultline.trace';
/** The trace editor for files that usually have another editor. It is offered, but is not the default. */
export const RECORDING_EDITOR = 'faultline.recording';

/** Returns the editor for a recording. If VS Code opens the file as a diagram too, both use the same tab. */
export function recordingEditorFor(path: string): string {
  return /\.(?:trace\.jsonl|otlp\.jsonl?(?:\.gz|\.zst)?)$/i.test(path) ? TRACE_EDITOR : RECORDING_EDITOR;
}
