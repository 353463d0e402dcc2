/** Image pulls, fetched files and BCS' packages on a host that loses power, or whose agent crashes. */
import { makeRng, nextInt } from '#base/rng.ts'
import { bcsCluster, gameProcess } from '#content/scenarios/bcs.ts'
import { describe, expect, it } from 'vitest'
import { tell } from '../bcs/story.fixture.ts'

const SUBMIT_MS = 5000
const image = { id: 'nginx', kind: 'DOCKER' }
const docker = { type: 'DOCKER', docker: { image: 'nginx' } }
const fetch = [{ uri: 'http://example.com/a.tgz' }]

const onMarathon = (agent, action) => ({
  version: 1,
  agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;disk:5000', ...agent }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: SUBMIT_MS, framework: 'marathon', ...action }],
})
const withApp = (agent, app) => onMarathon(agent, { do: 'submitApp', app: { id: '/web', cmd: 'serve', ...app } })
const withPod = (agent, more) => {
  const container = { name: 'web', resources: { cpus: 1, mem: 64 }, exec: { command: { shell: 'serve' } }, ...more }
  const body = { id: '/web', containers: [container] }
  return onMarathon(agent, { do: 'request', method: 'POST', path: '/v2/pods', body })
}

/** Each makes a scenario whose task cannot run before a download of `ms`. */
const DOWNLOADS = {
  'a Docker image': (ms) => withApp({ imagePullMs: ms }, { container: docker }),
  'an image in a Mesos container': (ms) => withApp({ imagePullMs: ms }, { container: { ...docker, type: 'MESOS' } }),
  'a Docker image after a file': (ms) => withApp({ imagePullMs: ms, fetchMs: 6000 }, { container: docker, fetch }),
  'a file': (ms) => withApp({ fetchMs: ms }, { fetch }),
  'a pod’s image': (ms) => withPod({ imagePullMs: ms }, { image }),
  'a pod’s file': (ms) => withPod({ fetchMs: ms }, { artifacts: fetch }),
  'a BCS package': (ms) => {
    const process = gameProcess({ process: { startGracePeriod: 1 }, simulate: { cached: false, downloadMs: ms } })
    const actions = [{ atMs: SUBMIT_MS, do: 'submitProcess', framework: 'bcs', process }]
    return { ...bcsCluster({ checkPhaseMs: 700 }), actions }
  },
}

function runWithOutage(document, fault: string, fromMs: number, toMs: number, untilMs = toMs + 70_000) {
  const agent = document.agents[0].id
  const outage = [
    { atMs: fromMs, do: fault, agent },
    { atMs: toMs, do: 'restartAgent', agent },
  ]
  return tell({ ...document, actions: [...document.actions, ...outage], untilMs })
}

const runningTimesMs = (run): number[] =>
  run.seen('executor').flatMap(([seconds, state]) => (state === 'TASK_RUNNING' ? seconds * 1000 : []))

describe.each(Object.entries(DOWNLOADS))('%s', (name, scenarioWith) => {
  it('is never downloaded in less powered time than it needs', { tags: 'long' }, () => {
    const rng = makeRng(Number(process.env['PROPERTY_SEED'] || 1), name)
    for (let round = 0; round < 3; round += 1) {
      const neededMs = nextInt(rng, 10_000, 30_000)
      const offMs = SUBMIT_MS + nextInt(rng, 3000, neededMs - 1000)
      const onMs = offMs + nextInt(rng, 1000, 40_000)
      const [runningMs] = runningTimesMs(runWithOutage(scenarioWith(neededMs), 'powerOff', offMs, onMs))
      expect(runningMs - onMs, JSON.stringify({ neededMs, offMs, onMs })).toBeGreaterThan(neededMs)
    }
  })
})

describe('an image', () => {
  const slowPull = DOWNLOADS['a Docker image'](40_000)

  it.each(['powerOff', 'crashAgent'])('is pulled again in full after %s during its pull', (fault) => {
    const [runningMs] = runningTimesMs(runWithOutage(slowPull, fault, 8000, 12_000))
    expect(runningMs).toBeGreaterThan(52_000)
    expect(runningMs).toBeLessThan(60_000)
  })

  it('is not complete while Docker still fetches the files', () => {
    const document = withApp({ imagePullMs: 5000, fetchMs: 20_000 }, { container: docker, fetch })
    expect(runningTimesMs(runWithOutage(document, 'powerOff', 20_000, 22_000))[0]).toBeGreaterThan(47_000)
  })

  it('survives a power failure once it is complete', () => {
    expect(runningTimesMs(runWithOutage(slowPull, 'powerOff', 50_000, 52_000, 60_000))).toHaveLength(2)
  })
})

it.each(['a pod’s image', 'a pod’s file'])('%s is downloaded again after a crash of its agent', (name) => {
  const run = runWithOutage(DOWNLOADS[name](30_000), 'crashAgent', 10_000, 30_000, 90_000)
  expect(run.seen('agent').map(([, state]) => state)).toContain('TASK_FAILED')
  expect(runningTimesMs(run)).toHaveLength(1)
  expect(runningTimesMs(run)[0]).toBeGreaterThan(60_000)
})

describe('the message of a failed task', () => {
  const failuresOf = ({ records }) =>
    records.flatMap(({ type, name, to, body }) =>
      type === 'sent' && name === 'StatusUpdateMessage' && to === 'master' && body.update.status.state === 'TASK_FAILED'
        ? body.update.status.message
        : [],
    )

  it.each(['DOCKER', 'MESOS'])('is "unknown container" if the agent died before starting a %s container', (type) => {
    const document = withApp({ imagePullMs: 8000 }, { container: { ...docker, type } })
    expect(failuresOf(runWithOutage(document, 'crashAgent', 9000, 12_000, 20_000))[0]).toBe(
      'Abnormal executor termination: unknown container',
    )
  })

  it.each([
    ['DOCKER', 'Executor did not register within 1mins; Container killed'],
    ['MESOS', 'Executor did not register within 1mins'],
  ])('after the registration timeout of a %s container is "%s"', (type, message) => {
    const app = { container: { ...docker, type }, env: { MESOSCOPE_REGISTER: 'fail' } }
    expect(failuresOf(tell({ ...withApp({ imagePullMs: 1000 }, app), untilMs: 70_000 }))).toEqual([message])
  })

  it.each([
    ['DOCKER', 'Container terminated'],
    ['MESOS', 'Executor terminated'],
  ])('after the crash of the executor of a %s container is "%s"', (type, message) => {
    const document = { ...withApp({ imagePullMs: 1000 }, { container: { ...docker, type } }), untilMs: 20_000 }
    const { task } = tell(document).records.find((record) => record.type === 'task')
    const crash = { atMs: 15_000, do: 'crashExecutor', executor: `${task}@agent-1` }
    expect(failuresOf(tell({ ...document, actions: [...document.actions, crash] }))).toEqual([message])
  })
})
