/**
 * A small picture for each lesson, in the style of the diagram: a lane (column) per component, with messages as
 * arrows. The style sheet colours each shape by its `data-paint`.
 */
import type { ReactNode } from 'react'
import styles from './picture.module.css'

type Lane = 'scheduler' | 'master' | 'agent' | 'executor'
type MessageKind = 'offer' | 'decline' | 'launch' | 'status' | 'ack'
type BlockKind =
  | 'capacity'
  | 'task'
  | 'stoppedTask'
  | 'guaranteed'
  | 'shortage'
  | `${'first' | 'second'}Share`
  | 'outline'

const WIDTH = 96
const HEIGHT = 60
const MARGIN = 12
const ARROWHEAD = 6

/** `from` and `to`: indices of the sender's and receiver's lanes. */
function message(kind: MessageKind, from: number, to: number, { lost = false } = {}) {
  return { kind, from, to, lost }
}

/** Draws a short run, from top to bottom. */
function sequenceDiagram(lanes: readonly Lane[], messages: readonly ReturnType<typeof message>[]): ReactNode {
  const x = (lane: number): number => MARGIN + (lane * (WIDTH - 2 * MARGIN)) / (lanes.length - 1)
  const rowHeight = (HEIGHT - 20) / messages.length
  return (
    <>
      {lanes.map((lane, n) => (
        <g key={lane}>
          <line data-paint="lane" x1={x(n)} x2={x(n)} y1={10} y2={HEIGHT - 4} />
          <circle data-paint={lane} cx={x(n)} cy={8} r={3} />
        </g>
      ))}
      {messages.map(({ kind, from, to, lost }, n) => {
        const y = 18 + n * rowHeight
        const direction = to > from ? 1 : -1
        const end = lost ? (x(from) + x(to)) / 2 : x(to)
        return (
          <g key={`${n} ${kind}`} data-paint={kind}>
            <line x1={x(from)} x2={end - direction * ARROWHEAD} y1={y} y2={y} />
            {lost ? (
              <path data-paint="cross" d={`M${end - 4} ${y - 4}l8 8m0-8l-8 8`} />
            ) : (
              <path data-paint="arrowhead" d={`M${end} ${y}l${-direction * ARROWHEAD} -3.5v7z`} />
            )}
          </g>
        )
      })}
    </>
  )
}

function block(kind: BlockKind, x: number, y: number, width: number, height: number): ReactNode {
  return <rect key={`${kind} ${x} ${y}`} data-paint={kind} x={x} y={y} width={width} height={height} rx={2} />
}

const ALL_LANES: readonly Lane[] = ['scheduler', 'master', 'agent', 'executor']

const LAUNCH = [message('offer', 1, 0), message('launch', 0, 1), message('launch', 1, 2), message('launch', 2, 3)]
const REFUSAL = [message('offer', 1, 0), message('decline', 0, 1)]

const PICTURE_BY_LESSON_ID: Readonly<Record<string, ReactNode>> = {
  // Three hosts of different sizes, with the tasks of two schedulers.
  demo: [
    block('capacity', 7, 18, 10, 24),
    block('capacity', 20, 18, 44, 24),
    block('secondShare', 22, 20, 26, 20),
    block('firstShare', 49, 20, 13, 20),
    block('capacity', 67, 18, 22, 24),
    block('firstShare', 69, 20, 13, 20),
  ],
  // Three hosts: one too small, one ruled out, one offered to another scheduler.
  'three-reasons': [
    block('capacity', 7, 18, 24, 24),
    block('shortage', 9, 26, 26, 14),
    block('capacity', 38, 18, 24, 24),
    <path key="no" data-paint="cross" d="M45 25l10 10m0-10l-10 10" />,
    block('capacity', 66, 18, 24, 24),
    block('guaranteed', 68, 20, 20, 20),
  ],
  // Two old instances on one host, and two new ones on the other.
  upgrade: [
    block('capacity', 6, 18, 32, 24),
    block('stoppedTask', 8, 20, 13, 20),
    block('stoppedTask', 23, 20, 13, 20),
    <path key="on" data-paint="arrow" d="M42 30h12m-4-4l4 4-4 4" />,
    block('capacity', 58, 18, 32, 24),
    block('task', 60, 20, 13, 20),
    block('task', 75, 20, 13, 20),
  ],
  // The same task on two hosts, one of which is cut off from the master.
  duplicate: [
    <circle key="master" data-paint="master" cx={48} cy={11} r={5} />,
    <path key="links" data-paint="line" d="M41 14l-16 14M55 14l16 14" />,
    <path key="cut" data-paint="cross" d="M28 21h10m-5-5v10" />,
    block('capacity', 8, 31, 34, 22),
    block('task', 12, 35, 20, 14),
    block('capacity', 54, 31, 34, 22),
    block('task', 58, 35, 20, 14),
  ],
  // A terminal with a command, and a reply in which one line matters.
  'on-call': [
    block('capacity', 10, 8, 76, 44),
    <path key="prompt" data-paint="arrow" d="M17 14l5 4-5 4M27 18h34" />,
    <path key="reply" data-paint="line" d="M17 29h44M17 45h30" />,
    block('shortage', 17, 33, 58, 8),
  ],
  'twelve-steps': sequenceDiagram(ALL_LANES, [...LAUNCH, message('status', 3, 2)]),
  'saying-no': sequenceDiagram(['scheduler', 'master'], [...REFUSAL, ...REFUSAL]),
  // An app on its way into an offer.
  decide: [
    block('guaranteed', 10, 22, 18, 16),
    <path key="into" data-paint="arrow" d="M33 30h12m-4-4l4 4-4 4" />,
    block('capacity', 50, 12, 36, 36),
    block('task', 54, 32, 14, 12),
  ],
  // Two shares as bars; an arrow points at the lower one.
  'who-is-next': [
    block('capacity', 10, 12, 76, 14),
    block('firstShare', 10, 12, 50, 14),
    block('capacity', 10, 34, 76, 14),
    block('secondShare', 10, 34, 26, 14),
    <path key="next" data-paint="arrow" d="M42 41h12m-8-5l-5 5 5 5" />,
  ],
  // A used and a guaranteed block below a limit.
  quota: [
    block('capacity', 10, 10, 76, 40),
    block('firstShare', 14, 32, 32, 14),
    block('guaranteed', 50, 32, 32, 14),
    <path key="lid" data-paint="limit" d="M10 26h76" />,
  ],
  'two-acknowledgements': sequenceDiagram(ALL_LANES.slice(0, 3), [
    message('status', 2, 1, { lost: true }),
    message('status', 2, 1),
    message('status', 1, 0),
    message('ack', 0, 1),
    message('ack', 1, 2),
  ]),
  // An agent with three executors: one holds a task, one holds two, and one has its task outside.
  executors: [
    block('capacity', 8, 10, 80, 40),
    block('outline', 13, 18, 20, 24),
    block('task', 18, 25, 10, 10),
    block('outline', 38, 18, 20, 24),
    block('task', 43, 20.5, 10, 8),
    block('task', 43, 31.5, 10, 8),
    block('outline', 63, 18, 20, 10),
    block('task', 68, 32, 10, 10),
  ],
  // The link from the master to an agent is cut; the agent's task runs on.
  'lost-and-found': [
    <circle key="master" data-paint="master" cx={14} cy={30} r={5} />,
    <path key="way" data-paint="line" d="M22 30h12m12 0h10" />,
    <path key="cut" data-paint="cross" d="M36 25l10 10m0-10l-10 10" />,
    block('capacity', 58, 14, 30, 32),
    block('task', 64, 22, 18, 16),
  ],
  // A crossed-out master above two agents whose tasks run on.
  crashes: [
    <circle key="master" data-paint="master" cx={48} cy={14} r={5} />,
    <path key="crash" data-paint="cross" d="M40 6l16 16m0-16l-16 16" />,
    block('capacity', 8, 30, 36, 22),
    block('task', 13, 35, 12, 12),
    block('task', 28, 35, 12, 12),
    block('capacity', 52, 30, 36, 22),
    block('task', 57, 35, 12, 12),
  ],
  // Two old instances give way to two new ones.
  'rolling-upgrades': [
    block('stoppedTask', 12, 12, 16, 14),
    block('stoppedTask', 12, 34, 16, 14),
    <path key="on" data-paint="arrow" d="M36 30h22m-6-6l6 6-6 6" />,
    block('task', 68, 12, 16, 14),
    block('task', 68, 34, 16, 14),
  ],
  // A task that is wider than either of two agents.
  'why-waiting': [
    block('capacity', 10, 8, 26, 44),
    block('capacity', 42, 8, 26, 44),
    block('task', 10, 32, 26, 20),
    block('shortage', 36, 32, 50, 20),
  ],
  // The course's challenge: an app above three hosts that are half full.
  'half-the-cluster-free': [
    block('shortage', 36, 8, 24, 14),
    ...[8, 36, 64].flatMap((x) => [block('capacity', x, 32, 24, 18), block('task', x + 2, 34, 9, 14)]),
  ],
  // Two tasks below a limit, and a scheduler with a question mark.
  'outside-marathon': [
    block('capacity', 10, 10, 40, 40),
    block('task', 14, 34, 14, 12),
    block('task', 32, 34, 14, 12),
    <path key="lid" data-paint="limit" d="M10 28h40" />,
    <circle key="scheduler" data-paint="scheduler" cx={76} cy={20} r={5} />,
    <path key="asks" data-paint="arrow" d="M71 34a5 5 0 1 1 7 4.5c-2 1-2 2-2 4m0 5v.5" />,
  ],
  // Two tasks move from one agent to another.
  draining: [
    block('capacity', 10, 10, 32, 40),
    block('stoppedTask', 14, 14, 24, 14),
    block('stoppedTask', 14, 32, 24, 14),
    <path key="moves" data-paint="arrow" d="M44 30h8m-4-4l4 4-4 4" />,
    block('capacity', 54, 10, 32, 40),
    block('task', 58, 14, 24, 14),
    block('task', 58, 32, 24, 14),
  ],
  'driver-path': sequenceDiagram(ALL_LANES, LAUNCH),
  // The executor calls the daemon, which runs two processes.
  'bcs-process': [
    block('outline', 8, 20, 22, 20),
    block('outline', 40, 12, 48, 36),
    <path key="calls" data-paint="arrow" d="M30 30h9m-4-4l4 4-4 4" />,
    block('task', 46, 23, 16, 14),
    block('task', 66, 23, 16, 14),
  ],
  // Three states in a cycle; the last is filled.
  'state-machines': [
    block('outline', 6, 22, 20, 16),
    block('outline', 38, 22, 20, 16),
    block('task', 70, 22, 20, 16),
    <path key="moves" data-paint="arrow" d="M27 30h9m-4-4l4 4-4 4M59 30h9m-4-4l4 4-4 4M80 40v10H16v-9m-4 4l4-4 4 4" />,
  ],
  // Three tickets: two ticked off, one with a cross.
  tickets: [10, 27, 44].map((y, n) => (
    <g key={y}>
      {block('outline', 12, y - 5, 72, 12)}
      <path data-paint="line" d={`M30 ${y + 1}h${[44, 30, 38][n]}`} />
      <path
        data-paint={n < 2 ? 'tick' : 'cross'}
        d={n < 2 ? `M17 ${y + 1}l2.5 2.5 4.5-5` : `M18 ${y - 1.5}l5 5m0-5l-5 5`}
      />
    </g>
  )),
}

export function LessonPicture({ id }: { readonly id: string }): ReactNode {
  return (
    <svg className={styles.picture} viewBox={`0 0 ${WIDTH} ${HEIGHT}`} aria-hidden="true">
      {PICTURE_BY_LESSON_ID[id]}
    </svg>
  )
}
