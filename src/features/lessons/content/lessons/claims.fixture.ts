/** The evidence in the run for the right answer to each question of the built-in lessons. */
import { loadDictionary } from '#content/locales/index.ts'
import { makeWords } from '#content/locales/words.ts'
import { diagramModelOf } from '#views/diagram/diagram.ts'
import { historyOf } from '#facts/history/history.ts'
import { serviceIn, summarize } from '#facts/history/service.ts'
import { workloadsUntil } from '#facts/history/steps.ts'
import { matchesRecord } from '#views/subjects/recordPattern.ts'
import { tasksAt } from '#facts/trace/seriesIndex.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { withoutUserActionsAfter } from '#features/lessons/views/lessonProgress.ts'
import { judgingPart } from '#features/lessons/facts/questions.ts'
import type { LessonRun } from '#features/lessons/store/learning/lessonRun.ts'
import type { Lesson, RecordPattern } from '#model/lesson/document.ts'
import { isTerminal } from '#model/taskState.ts'
import { recordAt } from '#model/trace/decode.ts'
import { arrived, sent, taskStateSeenBy } from './events.ts'
import { outcomeOf, scenarioOf } from './runs.fixture.ts'

const ENGLISH = makeWords('en', await loadDictionary('en'))

/** The run without the tasks of later parts. */
function asItWasAt(lesson: Lesson, run: LessonRun, part: number): LessonRun {
  const partPositions = run.partPositions.slice(0, part + 1)
  return { ...run, partPositions, document: withoutUserActionsAfter(lesson, run.document, partPositions[part].stop.at) }
}

/** What the run shows between the question of a part and its verdict. */
export function evidenceOf(lesson: Lesson, run: LessonRun, part: number) {
  const right = lesson.parts[part].question.answers.find(({ correct }) => correct)
  const asked = run.partPositions[part].stop
  const { trace, document, stop } = right.moment
    ? outcomeOf(asItWasAt(lesson, run, part), right)
    : { ...run, ...run.partPositions[judgingPart(lesson, part)] }
  const ordinals = Array.from({ length: stop.ordinal - asked.ordinal }, (_, n) => asked.ordinal + 1 + n)
  const all = (pattern: RecordPattern) => ordinals.filter((i) => matchesRecord(trace, i, pattern))
  const values = (pattern: RecordPattern, key: string) =>
    [...new Set(all(pattern).map((i) => recordAt(trace, i)[key]))].join(' ')
  const tasksOf = (id: string) =>
    tasksAt(trace, stop.ordinal).filter(({ framework, state }) => framework === id && !isTerminal(state))
  const workloads = workloadsUntil(historyOf({ trace, scenario: scenarioOf(document) }), stop.ordinal)
  return {
    answer: right.text.en,
    values,
    count: (pattern: RecordPattern) => all(pattern).length,
    seconds: (pattern: RecordPattern) => Math.floor((trace.at[all(pattern)[0]] - asked.at) / 1000),
    /** The first message of a name: `master > agent-1`. Of an id with a colon, only its kind is given. */
    way: (name: string, where = {}) =>
      [trace.fromAt(all(sent(name, where))[0]), trace.toAt(all(sent(name, where))[0])]
        .map((id) => id.split(':')[0])
        .join(' > '),
    states: (seenBy: string, where = {}) => values({ type: 'task', where: { seenBy, ...where } }, 'state'),
    tasks: (framework: string) => tasksOf(framework).length,
    agents: (framework: string) => tasksOf(framework).map(({ agent }) => agent),
    /** The labels in the Overview's open chapter. */
    rows: () => {
      const model = diagramModelOf(trace, scenarioOf(document), { ...DEFAULT_VIEW, figure: 'overview' }, ENGLISH)
      return model
        .bodyAt(model.defaultChapterAt(stop.ordinal), stop.ordinal)
        .slice(0, Infinity)
        .map(({ label }) => label)
    },
    service: () => summarize(serviceIn(workloads, asked.at, stop.at, stop.ordinal)),
  }
}

const OFFER = sent('ResourceOffersMessage')
const ACK = 'StatusUpdateAcknowledgementMessage'
const lost = (where): RecordPattern => ({ type: 'lost', where })

/** For each question of a lesson: its right answer, an observation, and the value that makes the answer true. */
export const CLAIMS: Record<string, [string, (run: ReturnType<typeof evidenceOf>) => unknown, unknown][]> = {
  'twelve-steps': [
    [
      'It is offered whatever is free',
      (r) => [r.way('ResourceOffersMessage'), r.count(sent('REQUEST'))],
      ['master > driver', 0],
    ],
    ['The master sends it there', (r) => r.values(arrived('RunTaskMessage'), 'from'), 'master'],
    ['To the agent that started it', (r) => r.way('StatusUpdateMessage'), 'execdriver > agent-1'],
    [
      'The agent sends it again',
      (r) => [r.count(lost({ from: 'agent-1' })), r.seconds(arrived('StatusUpdateMessage', { to: 'master' }))],
      [1, 10],
    ],
  ],
  demo: [
    ['About 90 seconds', (r) => 23 + r.seconds(taskStateSeenBy('TASK_RUNNING', 'scheduler')), 87],
    ['batch gets it', (r) => r.values(OFFER, 'to'), 'driver:batch'],
  ],
  'three-reasons': [
    ['It accepts /db, and waits', (r) => [r.count(sent('201')), r.tasks('marathon')], [1, 0]],
    ['Two of them', (r) => r.values(taskStateSeenBy('TASK_RUNNING', 'master'), 'agent'), 'agent-2 agent-1'],
    ['None of the idle CPUs', (r) => [r.count(sent('201')), r.count(OFFER)], [1, 0]],
  ],
  upgrade: [
    ['It starts two new instances', (r) => [r.tasks('marathon'), r.count(sent('KILL'))], [4, 0]],
    [
      'Marathon retries for ever',
      (r) => [r.count(sent('ACCEPT')) > 3, r.count(sent('KILL')), r.service().fewest],
      [true, 0, 2],
    ],
    ['The upgrade waits for ever', (r) => [sent('200'), sent('ACCEPT'), sent('KILL')].map(r.count), [1, 0, 0]],
  ],
  duplicate: [
    ['It keeps running', (r) => [r.count(lost({ name: 'PingSlaveMessage' })), r.count(sent('SIGTERM'))], [3, 0]],
    [
      'As soon as it is told',
      (r) => [
        r.seconds(sent('ACCEPT')) - r.seconds(taskStateSeenBy('TASK_UNREACHABLE', 'scheduler')) <= 2,
        r.count(sent('KILL')),
      ],
      [true, 0],
    ],
    ['After more than 3 minutes', (r) => Math.floor(r.seconds(sent('ACCEPT')) / 60), 3],
  ],
  'on-call': [
    ['It is reserved for a role', (r) => r.agents('marathon'), ['agent-1']],
    ['Send it with force=true', (r) => r.agents('marathon'), ['public-1', 'agent-1']],
    [
      'Raise the app’s mem to 1024',
      (r) => [r.count(sent('409')), r.states('scheduler').includes('FAILED')],
      [0, false],
    ],
    ['Raise the grace period to 60 s', (r) => r.count(sent('deployment_success')), 1],
    ['Wait for the network', (r) => [r.count(sent('ACCEPT')), r.states('scheduler')], [0, 'TASK_RUNNING']],
  ],
  'saying-no': [
    ['In 5 to 6 seconds', (r) => r.seconds(OFFER), 5],
    ['It is never launched', (r) => [r.tasks('batch'), r.count(sent('resourceOffers', { to: 'batch' }))], [0, 0]],
  ],
  'who-is-next': [
    ['3 for memory-hungry, 2 for cpu-hungry', (r) => [r.tasks('memory-hungry'), r.tasks('cpu-hungry')], [3, 2]],
    [
      'memory-hungry, for all the rest',
      (r) => r.values(sent('ResourceOffersMessage', { 'body.offers.0.resources': 'cpus:5;*' }), 'to'),
      'driver:memory-hungry',
    ],
    ['They all keep running', (r) => [r.tasks('memory-hungry'), r.states('master')], [3, '']],
    ['3 for memory-hungry, 5 for cpu-hungry', (r) => [r.tasks('memory-hungry'), r.tasks('cpu-hungry')], [3, 5]],
  ],
  quota: [
    ['They stay idle, while dev waits', (r) => [r.agents('dev'), r.tasks('prod')], [['node-2', 'node-2'], 0]],
    [
      'Later, when it is prod’s turn',
      (r) => [
        r.tasks('prod'),
        r.seconds(sent('ACCEPT', { from: 'driver:prod' })) > 0,
        r.count(sent('KillTaskMessage')),
      ],
      [3, true, 0],
    ],
  ],
  'two-acknowledgements': [
    ['The agent, having stored it', (r) => [r.way(ACK), r.states('scheduler')], ['agent-1 > execdriver', '']],
    [
      'When the update reaches it',
      (r) => [r.tasks('batch'), r.states('scheduler'), r.count(sent('ExitedExecutorMessage'))],
      [0, 'TASK_RUNNING', 0],
    ],
    [
      'The agent resends',
      (r) => [
        r.way('StatusUpdateMessage', { 'body.update.status.state': 'TASK_STARTING' }),
        r.count(sent('RECONCILE')),
      ],
      ['agent-1 > master', 0],
    ],
    ['Kill it and launch another', (r) => r.values(taskStateSeenBy('TASK_RUNNING', 'scheduler'), 'task'), 'again'],
  ],
  executors: [
    ['One executor for both tasks', (r) => [r.count(sent('RegisterExecutorMessage')), r.tasks('custom')], [1, 2]],
    ['A daemon on the host', (r) => r.way('StartCmd'), 'daemon > process'],
    ['Both fail along with it', (r) => r.values(taskStateSeenBy('TASK_FAILED', 'scheduler'), 'task'), 'x-0 x-1'],
  ],
  'lost-and-found': [
    ['Both keep running', (r) => [r.states('agent'), r.count(sent('SIGTERM')), r.count(sent('slaveLost'))], ['', 0, 2]],
    [
      'TASK_LOST, over a minute later',
      (r) => r.seconds(taskStateSeenBy('TASK_LOST', 'scheduler', { task: 'mailer' })) > 60,
      true,
    ],
  ],
  crashes: [
    [
      'Only Marathon',
      (r) => [r.values({ type: 'state', where: { to: 'abdicating' } }, 'of'), r.service().fewest],
      ['marathon', 2],
    ],
    ['It is killed at once', (r) => [r.seconds(sent('SIGTERM')), r.tasks('batch')], [0, 0]],
    ['It is shut down right away', (r) => [r.seconds(sent('SIGTERM')), r.service().serving], [0, 0]],
  ],
  'rolling-upgrades': [
    ['Four: all old and all new', (r) => r.tasks('marathon'), 4],
    ['Both keep serving', (r) => r.service().fewest, 2],
    ['It keeps on launching it', (r) => [r.count(sent('ACCEPT')) > 5, r.count(sent('deployment_*'))], [true, 0]],
  ],
  'why-waiting': [
    ['Store it, but use neither offer', (r) => [r.count(sent('201')), r.tasks('marathon')], [1, 0]],
    ['None of the idle CPUs', (r) => [r.count(OFFER), r.tasks('marathon')], [0, 1]],
    ['Only what fits: the rest wait', (r) => [r.tasks('marathon'), r.service().fewest], [4, 3]],
  ],
  'outside-marathon': [
    ['Two: the third one waits', (r) => r.tasks('marathon'), 2],
    ['After over a minute', (r) => r.seconds(sent('StatusUpdateMessage', { from: 'master' })) > 60, true],
    [
      'Marathon has them killed',
      (r) => [r.values(sent('KILL'), 'from'), r.count(sent('SIGTERM'))],
      ['driver:marathon', 3],
    ],
  ],
  draining: [
    ['It goes down, then moves', (r) => [r.service().serving, r.count(sent('ACCEPT'))], [0, 0]],
    ['Both instances on node-2', (r) => r.agents('marathon'), ['node-2', 'node-2']],
  ],
  tickets: [
    [
      'An accepted resource role',
      (r) => r.rows().includes('declines public-1: /proxy does not accept resources of this role'),
      true,
    ],
    ['A kill to be confirmed', (r) => [r.count(lost({ name: 'KillTaskMessage' })), r.count(sent('ACCEPT'))], [1, 0]],
    [
      'The readiness checks',
      (r) => [
        r.count(lost({ from: 'marathon', to: 'task:api*' })) > 0,
        r.count(taskStateSeenBy('TASK_RUNNING', 'scheduler', { task: 'api*' })),
      ],
      [true, 1],
    ],
    [
      'A new kill from Marathon',
      (r) => [r.values(sent('KILL'), 'from'), r.count(sent('ShutdownMessage'))],
      ['driver:marathon', 0],
    ],
  ],
  'driver-path': [
    ['By a function call', (r) => r.values(arrived('resourceOffers'), 'from'), 'driver:batch'],
    [
      'From the agent, once it registers',
      (r) => [r.count(arrived('RegisterExecutorMessage')), r.way('RunTaskMessage')],
      [1, 'agent-1 > execdriver'],
    ],
    [
      'The start of an executor',
      (r) => [OFFER, sent('ACCEPT'), sent('RegisterExecutorMessage')].map(r.count),
      [1, 1, 0],
    ],
  ],
  'bcs-process': [
    ['It keeps asking the daemon', (r) => r.way('GET /process/{id}/status'), 'executor > daemon'],
    [
      'An opaque message',
      (r) => r.values({ type: 'sent', where: { from: 'driver:bcs', to: 'master' } }, 'name'),
      'MESSAGE',
    ],
    [
      'That it failed, and never ran',
      (r) => ['TASK_RUNNING', 'TASK_FAILED'].map((state) => r.count(taskStateSeenBy(state, 'master'))),
      [0, 1],
    ],
  ],
  'state-machines': [
    [
      'When it handles the accept',
      (r) => [r.states('master'), r.count(arrived('RunTaskMessage'))],
      ['TASK_STAGING', 0],
    ],
    [
      'All three of them',
      (r) => [r.values({ type: 'task' }, 'state'), r.count(lost({ name: 'PingSlaveMessage' }))],
      ['TASK_RUNNING', 3],
    ],
    [
      'The master’s, then Marathon’s',
      (r) => ['master', 'scheduler'].map((by) => r.count(taskStateSeenBy('TASK_KILLED', by))),
      [1, 0],
    ],
  ],
}
