/** The sections of the chapter notes that a run is about, each as `chapter/page#heading` or `chapter/page`. */

export interface RunSections {
  /** The first section of a bundled scenario; else that of the violation, of a design choice, or of the model. */
  readonly subject: string;
  readonly faults: readonly FaultSection[];
  /** Set for a bundled scenario, its what-if or its variant: the keys of the faults that the user did not write. */
  readonly bundledFaults?: readonly string[] | undefined;
}

export interface FaultSection {
  readonly event: number;
  /** From `faultKeys`. */
  readonly key: string;
  readonly see: string;
}
