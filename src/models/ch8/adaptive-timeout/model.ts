/**
 * Three failure detectors on the same responses: a fixed timeout, TCP's retransmission timer, and the φ accrual
 * detector.
 *
 * TCP's timer follows RFC 6298 with Karn's rule (Karn and Partridge, "Improving Round-Trip Time Estimates in Reliable
 * Transport Protocols", SIGCOMM 1987; the variation term is from Jacobson, "Congestion Avoidance and Control", SIGCOMM
 * 1988). A ping acts as a segment and its response as the acknowledgement. The φ detector follows Hayashibara, Défago,
 * Yared and Katayama, "The φ Accrual Failure Detector", SRDS 2004, §4, with the responses as heartbeats.
 *
 * The server responds to a retransmission like any other ping, and all three detectors see that response.
 */
import { KIND } from '../../../kernel/event';
import type { Invariant, Model, Monitor, NodeView, WorldView } from '../../../kernel/api/model';
import { detectionTimeUs, suspicionMonitor } from '../failure-detector/suspicions';
import { occurs } from '../../parts/evidence';
import { gauges } from './gauges';
import { monitor, server } from './monitor';
import { DETECTORS, params } from './state';
import type { Detector, MonitorState } from './state';

const stateOf = (view: WorldView): MonitorState => view.byRole('monitor')[0]!.state as MonitorState;
const serverOf = (view: WorldView): NodeView => view.byRole('server')[0]!;

const suspicions = suspicionMonitor('suspects', (_, view) => serverOf(view).id);

/** The number of pings sent, including retransmissions, and the event that last set the measured round-trip time. */
const traffic: Monitor<{ pings: number; measurement?: { readonly event: number; readonly rttUs: number | null } }> = {
  init: () => ({ pings: 0 }),
  onSend(state, { type }) {
    if (type === 'Ping') state.pings++;
  },
  onState(state, { set, event }) {
    const { rttUs } = set as Partial<MonitorState>;
    if (rttUs !== undefined) state.measurement = { event, rttUs };
  },
};

const accuracyOf = (detector: Detector, name: string, see: string): Invariant => ({
  id: `${detector}-accurate`,
  condition: 'No detector can distinguish a crash from lost or late responses.',
  summary: `${name} does not suspect the server while it is running.`,
  failure: 'false suspicion',
  see,
  when: 'always',
  check(view) {
    if (!stateOf(view).suspects.includes(detector)) return undefined;
    const suspicion = view.observe(suspicions).open.get(detector);
    if (suspicion?.mistaken !== true) return undefined;
    return {
      detail: `${name} suspects the server, which runs`,
      text: `${name} suspects the server, which is running`,
      events: [suspicion.event],
    };
  },
  missingWork: ({ log }) =>
    occurs('timer', 'phi')(log) ? undefined : 'the run ends without a suspicion by the φ detector',
});

const measuredTruly: Invariant = {
  id: 'measured-truly',
  summary: 'Each measured round-trip time is the time from one copy of a ping to the response to that copy.',
  failure: 'a round trip is measured incorrectly',
  see: 'ch8/timeouts#tcp-retransmission-timeout',
  when: 'always',
  check(view) {
    const { log } = view;
    const { measurement } = view.observe(traffic);
    if (measurement === undefined || measurement.rttUs === null) return undefined;
    const { event, rttUs } = measurement;
    const pong = log.cause[event]!;
    if (log.kind[pong] !== KIND.deliver) return undefined;
    // The causes of the pong's delivery are its send, the delivery of one copy of the ping, and that copy's send.
    const ping = log.cause[log.cause[log.cause[pong]!]!]!;
    const actualUs = log.t[pong]! - log.t[ping]!;
    // The tolerance allows for drift of the monitor's clock.
    if (Math.abs(rttUs - actualUs) <= 2 + actualUs / 100) return undefined;
    return {
      detail: `measured ${ms(rttUs)}, but the answer took ${ms(actualUs)}`,
      text: `measured ${ms(rttUs)}, but the round trip took ${ms(actualUs)}`,
      events: [ping, pong, event],
    };
  },
};

const ms = (us: number) => `${us / 1_000} ms`;

const SUFFIX: { readonly [D in Detector]: string } = { fixed: 'Fixed', tcp: 'Tcp', phi: 'Phi' };

export const model: Model = {
  id: 'adaptive-timeout',
  title: 'Adaptive timeouts',
  chapter: 'ch8',
  source:
    'RFC 6298, Computing TCP’s Retransmission Timer, 2011; Karn and Partridge, Improving Round-Trip Time ' +
    'Estimates in Reliable Transport Protocols, SIGCOMM 1987; Hayashibara, Défago, Yared and Katayama, The φ ' +
    'Accrual Failure Detector, SRDS 2004, §4',
  see: 'ch8/timeouts#adaptive-timeouts',
  summary:
    'A monitor pings a server. A fixed timeout, TCP’s retransmission timer and the φ accrual detector ' +
    'evaluate the same responses.',
  simplifications: [
    'A ping stands for a TCP segment. There are no windows, no fast retransmit and no timestamp option.',
    'An expired retransmission timer counts as a suspicion. Real TCP gives up only after many retransmissions.',
    'The φ detector uses the responses to pings as heartbeats, and needs two of them before it can suspect.',
    'As in Akka, the φ detector has a minimum standard deviation. The paper has none.',
  ],
  params,
  roles: {
    monitor: {
      summary: 'Pings the server, and runs three failure detectors on the responses.',
      icon: 'server',
      names: ['monitor'],
      min: 1,
      max: 1,
      process: monitor,
    },
    server: { summary: 'Responds to pings.', icon: 'server', names: ['server'], min: 1, max: 1, process: server },
  },
  messages: {
    Ping: {
      noun: 'ping',
      summary: 'A numbered ping. A retransmission is identical to the first copy.',
      from: ['monitor'],
      to: ['server'],
    },
    Pong: {
      noun: 'response',
      summary: 'The response to a ping. It identifies the ping, but not the copy.',
      from: ['server'],
      to: ['monitor'],
    },
  },
  operations: {},
  show: {
    figures: [
      {
        is: 'bars',
        title: 'TCP’s timer',
        caption: 'round-trip time and retransmission timeout',
        role: 'monitor',
        value: { RTT: 'rttUs', RTO: 'rtoUs' },
        unit: 'us',
        story: false,
      },
      {
        is: 'boxes',
        title: 'Detectors that suspect the server',
        role: 'monitor',
        list: 'suspects',
        queue: true,
        lane: false,
      },
    ],
    says: [
      { timer: 'fixed', say: 'fixed timeout expires', story: true },
      { timer: 'tcp', say: 'TCP’s timer expires', story: true },
      { timer: 'phi', say: 'φ passes its threshold', story: true },
      { field: 'rtoUs', say: 'TCP timeout {rtoUs:time}' },
      { field: 'suspects', where: { 'suspects.length': 0 }, say: 'ends the suspicion' },
      { sends: 'Ping', say: 'Ping {ping}' },
      { sends: 'Pong', say: 'Pong {ping}' },
    ],
    captions: [
      { timer: 'fixed', say: 'the fixed timeout expires' },
      { timer: 'tcp', say: "TCP's retransmission timer expires" },
      { timer: 'phi', say: 'φ passes its threshold' },
      { field: 'rtoUs', where: { $type: 'Pong' }, say: "sets TCP's timeout to {rtoUs:time}" },
      { field: 'rtoUs', say: '' },
      { sends: 'Ping', say: 'pings {$receivers}' },
      { sends: 'Pong', say: 'responds to ping {ping}' },
      { event: 'deliver', where: { type: 'Pong', ignored: null }, say: 'gets the response to ping {$message.ping}' },
    ],
  },
  gauges,
  designChoices: [
    {
      name: 'the phi accrual detector',
      protects: ['fixed-accurate', 'tcp-accurate'],
      effect: 'It adapts to the measured intervals, so it can avoid a false suspicion on a slower network.',
      condition: 'A sudden slowdown or a lost response can still cause one.',
      cost: 'With a high threshold, it detects a crash later.',
      see: 'ch8/timeouts#phi-accrual-failure-detector',
      scenario: 'ch8/detectors-compared',
    },
    {
      name: 'Karn’s rule',
      params: { karn: true },
      protects: ['measured-truly'],
      hasActed: occurs('timer', 'tcp'),
      effect: 'The sender takes no measurement from a retransmitted message, and keeps the doubled timeout.',
      cost: 'It has no new measurement until a message succeeds without a retransmission.',
      see: 'ch8/timeouts#tcp-retransmission-timeout',
      scenario: 'ch8/rto-karn',
    },
  ],
  invariants: [
    accuracyOf('fixed', 'The fixed timeout', 'ch8/timeouts#adaptive-timeouts'),
    accuracyOf('tcp', 'TCP’s timer', 'ch8/timeouts#tcp-retransmission-timeout'),
    accuracyOf('phi', 'The φ detector', 'ch8/timeouts#phi-accrual-failure-detector'),
    measuredTruly,
  ],
  stats(view) {
    const history = view.observe(suspicions);
    const stats: { [name: string]: number } = {};
    for (const detector of DETECTORS) {
      stats[`falseSuspicions${SUFFIX[detector]}`] = history.mistakes.filter(({ name }) => name === detector).length;
      const detectionUs = detectionTimeUs(history, detector, serverOf(view));
      if (detectionUs !== undefined) stats[`detectionTime${SUFFIX[detector]}Us`] = detectionUs;
    }
    stats['pingsSentAgain'] = view.observe(traffic).pings - stateOf(view).pings;
    return stats;
  },
};
