import { historyOf } from '#facts/history/history.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { matchesRecord } from '#views/subjects/recordPattern.ts'
import { recordAt } from '#model/trace/decode.ts'
import { expect, it } from 'vitest'
import { CONCLUSIONS } from './conclusions.ts'
import { SCENARIOS } from './index.ts'

function factsOf(id: string) {
  const { trace, scenario } = overviewOfRun(id)
  const ordinals = Array.from({ length: trace.count }, (_, i) => i)
  const find = (type, where) =>
    ordinals.filter((i) => matchesRecord(trace, i, { type, where })).map((i) => recordAt(trace, i))
  const { tasks, processChanges } = historyOf({ trace, scenario })
  return {
    tasks,
    deaths: processChanges.filter(({ isAlive }) => !isAlive).map(({ task }) => task.id),
    action: (name: string) => ({ at: scenario.actions.find((action) => action.do === name).atMs }),
    due: (k: number) => ({ at: scenario.frameworks[0].tasks[k].atMs }),
    sent: (name: string, where = {}) => find('sent', { name, ...where }),
    /** As the master sees it. */
    became: (state: string, where = {}) => find('task', { state: `TASK_${state}`, seenBy: 'master', ...where }),
  }
}

const seconds = (from, to): number => Math.round((to.at - from.at) / 1000)
const OFFERS = 'ResourceOffersMessage'

/** `seconds`: the durations that the sentence names, in its order. `holds`: its other claims. */
const CLAIMS: Record<string, (facts: ReturnType<typeof factsOf>) => { seconds?: number[]; holds?: boolean[] }> = {
  'first-app': ({ sent, action }) => ({
    holds: [action('submitApp').at < sent(OFFERS)[1].at, sent(OFFERS)[1].at < sent('ACCEPT')[0].at],
  }),
  'docker-app': ({ sent, action, became, tasks }) => ({
    seconds: [seconds(sent('ACCEPT')[0], became('RUNNING')[0])],
    holds: [sent('ACCEPT')[0].at - action('submitApp').at < 1000, tasks[0].image !== null],
  }),
  'you-decide': ({ tasks }) => {
    const places = tasks.filter(({ app }) => app).map(({ app, agent }) => `${app} ${agent}`)
    return { holds: [places.sort().join() === '/report agent-1,/search agent-3,/web agent-1'] }
  },
  'two-frameworks': ({ tasks }) => ({ holds: [tasks.map(({ id }) => id[0]).join('') === 'ababa'] }),
  'decline-then-launch': ({ sent, due }) => ({
    seconds: [seconds(due(0), sent('ACCEPT')[0]), sent('DECLINE')[1].body.filters.refuseSeconds],
  }),
  'agent-unreachable': ({ action, became, deaths }) => ({
    seconds: [seconds(action('crashAgent'), became('UNREACHABLE')[0])],
    holds: [deaths[0] === 'nc0', became('RUNNING', { reason: 'REASON_SLAVE_REREGISTERED' }).length === 2],
  }),
  'weighted-roles': ({ tasks }) => ({
    holds: [0, 6].map((k) => tasks.slice(k, k + 6).filter(({ framework }) => framework === 'fwB').length === 4),
  }),
  'idea-1-who-asks': ({ sent, action }) => ({
    holds: [
      seconds(
        action('revive'),
        sent(OFFERS).find(({ at }) => at > action('suppress').at),
      ) === 0,
    ],
  }),
  'idea-2-who-launches': ({ sent }) => ({
    holds: [
      sent('RunTaskMessage')[0].from === 'master',
      sent('KillTaskMessage')[0].from === 'master',
      sent('FrameworkToExecutorMessage', { from: 'driver:talker' })[0].to === 'agent-1',
    ],
  }),
  'idea-3-hoarding': ({ sent, action }) => ({
    holds: [sent(OFFERS, { to: 'driver:worker' })[0].at > action('addAgent').at],
  }),
  'idea-3-offer-timeout': ({ sent, became }) => {
    const [rescind] = sent('RescindResourceOfferMessage')
    return { seconds: [seconds(sent(OFFERS)[0], rescind)], holds: [became('RUNNING')[0].at - rescind.at < 1000] }
  },
  'idea-4-declining-costs': ({ sent, due }) => ({
    seconds: [
      ...sent('ACCEPT').map((accept, k) => seconds(due(k), accept)),
      sent('ACCEPT')[0].body.filters.refuseSeconds,
    ],
  }),
  'idea-5-whole-agents': ({ sent }) => {
    const [{ to, body }] = sent(OFFERS)
    return { holds: [to === 'driver:alpha', body.offers[0].resources.includes('cpus:8')] }
  },
  'idea-6-two-acknowledgements': ({ sent, became }) => ({
    seconds: [seconds(sent('ACKNOWLEDGE')[0], became('RUNNING', { seenBy: 'scheduler' })[0])],
  }),
  'idea-7-freed-before-ack': ({ sent }) => ({
    seconds: [seconds(sent('ACCEPT')[1], sent('ACKNOWLEDGE', { from: 'driver:slow' }).at(-1))],
  }),
  'idea-8-lost-messages': ({ sent, became, action }) => ({
    holds: [
      became('FINISHED', { task: 'repeated' }).length === 1,
      sent('ACCEPT').length === 3 && sent('RunTaskMessage', { from: 'master' }).length === 2,
      became('DROPPED')[0].at > action('restartAgent').at,
      became('RUNNING', { task: 'unheard' }).length === 0,
    ],
  }),
  'idea-9-lost-is-not-dead': ({ became, deaths }) => ({
    holds: [deaths.length === 0, became('RUNNING', { reason: 'REASON_SLAVE_REREGISTERED' }).length === 2],
  }),
  'idea-10-crashes': ({ became, action }) => ({
    seconds: [seconds({ at: 24_000 }, became('KILLED')[1])],
    holds: [seconds(action('crashScheduler'), became('KILLED')[0]) === 0],
  }),
  'resident-app': ({ tasks }) => ({ holds: [tasks.length === 4, tasks.every(({ agent }) => agent === 'node-1')] }),
  'resident-agent-lost': ({ became, action, tasks }) => ({
    holds: [tasks.length === 2, became('RUNNING', { agent: 'node-2' })[0].at > action('markAgentGone').at],
  }),
  'operators-day': ({ sent, action, tasks }) => ({
    holds: [
      ...['reserve', 'setWeight'].map((name) => sent('RescindResourceOfferMessage', action(name)).length > 0),
      tasks
        .flatMap(({ steps }) => steps)
        .every(({ state, atMs }) => state !== 'ended' || atMs > action('drainAgent').at),
    ],
  }),
  'http-apis': ({ sent }) => ({
    holds: ['driver:single', 'driver:pods'].flatMap((to) =>
      ['SUBSCRIBED', 'OFFERS', 'UPDATE', 'HEARTBEAT'].map((name) => sent(name, { to }).length > 0),
    ),
  }),
  'timers-run-out': ({ became }) => ({
    seconds: ['t-1', 'limited'].map((task) => seconds(became('STAGING', { task })[0], became('FAILED', { task })[0])),
    holds: [new Set(became('UNREACHABLE').map(({ agent }) => agent)).size > 1],
  }),
  'bcs-launch': ({ sent, became }) => ({ seconds: [seconds(sent('StartCmd')[0], became('RUNNING')[0])] }),
  'bcs-stop': ({ sent, became }) => ({
    seconds: [seconds(sent('StopCmd')[0], sent('SIGKILL')[0])],
    holds: [became('FINISHED').length === 1],
  }),
  'bcs-stop-short-grace': ({ sent, became, action }) => ({
    seconds: [seconds(action('stopProcess'), became('FAILED')[0]), seconds(became('FAILED')[0], sent('SIGKILL')[0])],
  }),
  'bcs-crash': ({ sent, became }) => ({
    seconds: became('FAILED').map((end, k) => seconds(end, sent('ACCEPT')[k + 1])),
  }),
  'bcs-orphan': ({ sent, became }) => ({
    seconds: [seconds(became('FAILED')[0], sent('StartCmd')[0])],
    holds: [sent('StopCmd').length === 0],
  }),
}

// `large.fuzz.test.ts` checks the conclusion of `large`.
it.each(SCENARIOS.filter(({ id }) => id !== 'playground'))('concludes what the run of $id shows', ({ id }) => {
  const { seconds: measured = [], holds = [] } = CLAIMS[id](factsOf(id))
  const { en, zh } = CONCLUSIONS[id]
  for (const text of [en, zh]) expect((text.match(/\d+(?= s\b| 秒)/g) ?? []).map(Number)).toEqual(measured)
  expect(holds).not.toContain(false)
})
