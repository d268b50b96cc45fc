/** The examples of the help texts. */
export type Example = readonly [args: string, purpose: string];

export const FIRST_EXAMPLES: readonly Example[] = [
  ['explain reply-lost', 'why a retry charges twice'],
  ['explain trace.json', 'what failed in a recorded trace'],
  ['new orders --from outbox', 'a design with a known bug'],
  ['explore orders --as-test', 'find the bug, and save it as a test'],
  ['test orders', 'fails until you fix the bug'],
];

export const COMMAND_EXAMPLES: { readonly [command: string]: readonly Example[] } = {
  run: [
    ['run reply-lost', 'check the expectations of a bundled scenario'],
    ['run reply-lost --story --out key-events.svg', 'save its diagram'],
  ],
  explain: [
    ['explain reply-lost', 'the causes, the remedies and the steps'],
    ['explain reply-lost --step 5', 'the state of each node after step 5'],
    ['explain trace.json', 'what failed in a recorded trace'],
  ],
  diff: [['diff reply-lost --set-b idempotencyKey=true', 'the events that the fix changes']],
  export: [['export reply-lost --out lesson.html', 'a web page that steps through the run']],
  new: [
    ['new orders --from outbox', 'create the folder orders from a starter'],
    ['new cart --from cart-versions', 'start a scenario from a bundled one'],
  ],
  explore: [
    ['explore reply-lost --set idempotencyKey=true --faults 1', 'check a fix with each single fault'],
    ['explore orders --as-test', 'save a failure of your code as a test'],
    ['explore orders --seconds 300', 'give a large search more time'],
  ],
  test: [
    ['test', 'every scenario in this folder and below'],
    ['test --explore --require-complete --seconds 300', 'also search for new failures'],
  ],
  puzzle: [['puzzle register', 'copy a puzzle to puzzles/register']],
  judge: [['judge puzzles/register', 'check your answer in this folder']],
  convert: [['convert trace.json --to mermaid', 'print a sequence diagram']],
  check: [['check history.edn --model register', 'check a Jepsen history for linearizability']],
  scenarios: [
    ['scenarios write skew', 'the scenarios about a term'],
    ['scenarios reply-lost', 'the YAML of a scenario'],
  ],
  models: [['models raft', 'the parameters and invariants of Raft']],
  notes: [['notes ch8/process-pauses', 'a page of the chapter notes']],
  docs: [['docs own-protocols', 'the tutorial for your own design']],
  skill: [['skill --out .agents/skills', 'install the skill in this project']],
};
