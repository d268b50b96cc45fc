faultline: 1
extend: list-in-place.scenario.yaml
title: "Truncate and rewrite: a power failure empties the file"
about: "The laptop saves the list as many programs do: it truncates the file and writes it again. The power fails before the sync, and the list is lost."
topics: [truncate and rewrite, in-place update]
params: { method: rewrite }
expect:
  - violated: list-is-whole
  - event: { kind: return, name: read, result: nothing, count: 1 }
  - somewhere: { violated: list-is-whole }
verdict:
  text: Only the truncation reaches the disk, so a power failure leaves an empty file.
notes:
  - at: { kind: disk, node: laptop, nth: 1 }
    see: ch7/files-and-crashes#in-place-updates
    text: The laptop truncates the only copy of the list before it writes the new lines.
  - at: { kind: crash }
    see: ch7/files-and-crashes#in-place-updates
    text: Only the truncation has reached the disk. Both the old list and the new lines are lost.
