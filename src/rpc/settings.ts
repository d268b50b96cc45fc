/**
 * The scenario settings that can be edited next to the diagram: model parameters, seed, duration and network. Values
 * are sent as the user would type them (`100ms`, `0.1`), so that the view needs no knowledge of units.
 */

export interface SettingsPage {
  readonly sections: readonly SettingsSection[];
}

export interface SettingsSection {
  readonly id: 'run' | 'params' | 'network';
  readonly title: string;
  readonly settings: readonly Setting[];
  /** Further settings in this section that can be edited only in the text. */
  readonly others: readonly TextOnlySetting[];
}

export interface Setting {
  /** `seed`, `until`, `loss`, `duplicate`, `latency`, `latency.mean` …, `param.timeout`. */
  readonly id: string;
  readonly label: string;
  /** Description, from the model or the scenario schema. */
  readonly summary: string;
  readonly control: Control;
  readonly value: string;
  /** The value that applies if the text omits the setting. Absent for a field of a compound setting. */
  readonly default?: string;
  /** Whether the text specifies the setting. Removing it restores the default. */
  readonly written: boolean;
  /** Set if this is a field of the preceding setting. */
  readonly part?: true;
}

export type Control =
  /** `range` is a display text: `from 1ms to 10m`. */
  | { readonly kind: 'duration' | 'integer' | 'number'; readonly range: string }
  | { readonly kind: 'boolean' }
  | { readonly kind: 'choice'; readonly choices: readonly { readonly value: string; readonly label: string }[] }
  | { readonly kind: 'text' };

export interface TextOnlySetting {
  /** Display text, e.g. `alice → shop: latency 40ms`. */
  readonly words: string;
  /** 1-based line in the scenario. */
  readonly line: number;
}

/** The result of changing a setting. The change was applied if there is no `problem`. */
export interface SettingResult {
  readonly problem?: string;
}
