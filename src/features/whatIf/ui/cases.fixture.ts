/** Runs that stand at a result, for every setting and kind of workload. */
import { submitApp } from '#content/appActions.ts'
import { BCS_LAUNCH, gameProcess } from '#content/scenarios/bcs.ts'
import { EXAMPLES } from '#content/scenarios/examples.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { resultAt } from '#narration/result/result.ts'
import { planAt, questionOf } from '#features/whatIf/narration/plan.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { podRequest } from '#model/marathon/podDocument.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { playToOutcome } from '#store/playback/outcome.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { userOf } from '#ui/acting/user.fixture.ts'
import { expect } from 'vitest'

const framework = 'marathon'
const app = (id, more = {}, atMs = 10_000) =>
  submitApp(atMs, { id, cmd: './serve', cpus: 1, mem: 512, instances: 3, ...more })
const container = (name, shell) => ({ name, exec: { command: { shell } }, resources: { cpus: 0.5, mem: 64 } })
const podOf = (shell) => ({
  id: '/pod',
  containers: [container('web', shell), container('log', './log')],
  scaling: { kind: 'fixed', instances: 3 },
})
const pod = (shell = './serve') => ({ atMs: 10_000, framework, ...podRequest(podOf(shell)) })
const powerOff = (agent = 'agent-1', atMs = 20_000) => ({ atMs, do: 'powerOff', agent })
const lose = (name, from, to) => ({ atMs: 10_000, do: 'loseNext', name, from, to })
const team = (id, mem) => ({
  id,
  kind: 'batch',
  role: id,
  startAtMs: 10_000,
  refuseMs: 1000,
  tasks: [{ id, count: 1000, cpus: 1, mem, runMs: 10_700, perOffer: 1 }],
})
const FOUR_APPS = ['/web', '/api', '/db', '/cache'].map((id, n) => app(id, { instances: 2 }, 10_000 + 10_000 * n))
const BCS = { ...PLAYGROUND, frameworks: BCS_LAUNCH.frameworks }
const game = {
  atMs: 4000,
  do: 'submitProcess',
  framework: 'bcs',
  process: { ...gameProcess(), spec: { ...gameProcess().spec, instance: 3 } },
}

/** Without a setting, the case takes the suggested one. */
function after(id, actions, { cluster = PLAYGROUND, setting = '', subject = undefined } = {}) {
  return { id, document: { ...cluster, actions }, pause: { atMs: actions.at(-1)?.atMs ?? 10_000 }, setting, subject }
}

export const CASES = [
  ...EXAMPLES,
  { ...EXAMPLES.find(({ id }) => id === 'rolling-upgrade'), id: 'a slow upgrade', setting: '' },
  after('a launch', [app('/web')]),
  after('too little memory', [app('/web', { mem: 3000, instances: 4 })]),
  after('a lost launch', [app('/web', { instances: 1 }), lose('ACCEPT', 'driver:marathon', 'master')]),
  after('a lost offer', [app('/web'), lose('ResourceOffersMessage', 'master', 'driver:marathon')]),
  after('a slow pull', [app('/web', { instances: 1, container: { type: 'DOCKER', docker: { image: 'big' } } })], {
    cluster: { ...PLAYGROUND, agents: [{ ...PLAYGROUND.agents[0], imagePullMs: 50_000 }] },
    setting: 'launchTimeout',
  }),
  after('a drain', [app('/web'), { atMs: 20_000, do: 'drainAgent', agent: 'agent-1' }]),
  after('a scheduler that stays away', [app('/web'), { atMs: 20_000, do: 'crashScheduler', framework }]),
  after('an app that exits', [app('/web', { cmd: 'sleep 2; exit 1', instances: 1 })]),
  after('a dead host on DC/OS', [app('/web', { instances: 6 }), powerOff('private-1')], { cluster: DCOS_CLUSTER }),
  after('four apps', [...FOUR_APPS, powerOff('agent-2', 60_000)], { setting: 'cpus', subject: '/web' }),
  after('a pod on a dead host', [pod(), powerOff()], { setting: 'perHost' }),
  after('the size of a pod', [pod()]),
  after('a pod that exits', [pod('sleep 2; exit 1')]),
  after('the upgrade of a pod', [pod(), { atMs: 20_000, framework, ...podRequest(podOf('./v2'), '/pod') }]),
  after('a BCS launch', BCS_LAUNCH.actions, { cluster: BCS_LAUNCH }),
  after('the size of a BCS process', [game], { cluster: BCS, setting: 'mem' }),
  after('a BCS process on a dead host', [game, powerOff('agent-1', 40_000)], { cluster: BCS, setting: 'perHost' }),
  after('teams with short tasks', [], {
    cluster: { ...PLAYGROUND, frameworks: [team('builds', 256), team('reports', 1536)] },
  }),
]

/** Plays a case to its result, and plans What if there. */
export async function atResult({ document, pause, setting, subject }, seed = document.seed ?? 0) {
  const user = await userOf()
  const { opener, workers, store } = user.app
  expect(openScenarioInput(opener, { ...document, seed })).toBe(true)
  user.work()
  store.setState({ speed: 16 })
  playToOutcome(user.app, pause)
  await user.watch()
  const { now } = user.moment()
  const result = resultAt(now, WORDS)
  const planned = planAt(now, user.branch().document, WORDS, { setting, subject })
  expect(planned.error).toBeUndefined()
  const plan = planned.value
  const rowOf = async (value, toMs = plan.toMs) => {
    const { answer } = await workers.ask(questionOf({ ...plan, toMs }, value))
    expect(answer).toHaveProperty('state', 'done')
    return answer.outcome
  }
  return { ...user, now, result, plan, rowOf }
}
