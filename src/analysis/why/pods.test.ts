// @module-tag long
import { describe, expect, it } from 'vitest'
import { explain } from '#facts/why/explain.ts'
import { FULL_BUDGET } from './budget.ts'
import { explainWithFixes } from './explainWithFixes.ts'
import { cluster, explainWithShortForecast, momentOf } from './incidents.fixture.ts'

const container = (name, more = {}) => ({
  name,
  resources: { cpus: 0.5, mem: 64 },
  exec: { command: { shell: 'sleep 600' } },
  ...more,
})

function withPod(second, more = {}, role = '*') {
  const body = { id: '/pair', containers: [container('one'), container('two', second)], ...more }
  const post = { atMs: 2000, do: 'request', framework: 'marathon', method: 'POST', path: '/v2/pods', body }
  const frameworks = [{ id: 'marathon', kind: 'marathon', role }]
  return cluster([{ id: 'a', resources: 'cpus:4;mem:4096;disk:10000' }], [post], { frameworks, untilMs: 40_000 })
}

function explained(...pod) {
  const document = withPod(...pod)
  return explainWithShortForecast(document, momentOf(document, 40_000), { app: '/pair' })
}

const podWith = ({ fixes }, does) => fixes.find((fix) => fix.does === does).change.at(-1).value.body

describe('a waiting pod', () => {
  it('is explained by the sum of its containers and its executor, and helped by smaller containers', () => {
    const answer = explained({ resources: { cpus: 4.5, mem: 64 } })
    expect(answer.agents[0].misfits).toMatchObject([{ reason: 'InsufficientCpus', needed: '5.1' }])
    expect(podWith(answer, 'ask').containers.map(({ resources }) => resources.cpus)).toEqual([0.39, 3.51])
  })

  it('is told that all containers of its old instance take the room', () => {
    const document = withPod({ resources: { cpus: 3, mem: 64 } })
    const [post] = document.actions
    const put = {
      ...post,
      atMs: 15_000,
      method: 'PUT',
      path: '/v2/pods/pair',
      body: { ...post.body, environment: { A: 'b' } },
    }
    expect(explain(momentOf({ ...document, actions: [post, put] }, 40_000), { app: '/pair' }).facts.oldOn).toBe('a')
  })

  it('is helped by a dynamic port', () => {
    const answer = explained({ endpoints: [{ name: 'http', hostPort: 80 }] })
    expect(podWith(answer, 'anyPort').containers[1].endpoints).toEqual([{ name: 'http', hostPort: 0 }])
  })

  it('is helped by dropping a constraint', () => {
    const constraints = [{ fieldName: 'rack', operator: 'IS', value: 'r9' }]
    const answer = explained({}, { scheduling: { placement: { constraints } } })
    expect(answer.fixes[0]).toMatchObject({ does: 'dropConstraint', facts: { constraint: 'rack IS r9' } })
  })

  it('is helped by a volume on the root disk', () => {
    const volumes = [{ name: 'data', persistent: { type: 'mount', size: 100 } }]
    const answer = explained({ volumeMounts: [{ name: 'data', mountPath: 'data' }] }, { volumes }, 'prod')
    expect(answer.why).toBe('InsufficientDisk')
    expect(podWith(answer, 'rootVolume').volumes[0].persistent).toEqual({ type: 'root', size: 100 })
  })

  it('is said to pull while its executor waits for an image', () => {
    const document = withPod({ image: { kind: 'DOCKER', id: 'nginx' } })
    const slow = { ...document, agents: [{ ...document.agents[0], imagePullMs: 20_000 }], untilMs: 10_000 }
    expect(explain(momentOf(slow, 10_000), { app: '/pair' }).why).toBe('Pulling')
  })

  it('that Marathon refused is explained by the refusal', () => {
    const answer = explained({ name: 'one' })
    expect([answer.why, answer.facts.how]).toEqual(['NotDeployed', 'refused'])
  })
})

describe('a failing pod', () => {
  const HUNGRY = { environment: { MESOSCOPE_MEMORY: '900' } }

  it('gets more memory for the container that needs it', () => {
    const answer = explained(HUNGRY)
    expect([answer.failures.kind, answer.fixes[0].does]).toEqual(['memory', 'moreMemory'])
    expect(podWith(answer, 'moreMemory').containers.map(({ resources }) => resources.mem)).toEqual([64, 1024])
  })

  it('is replaced by a request where only actions are tried', () => {
    const document = withPod(HUNGRY)
    const budget = { ...FULL_BUDGET, fromMoment: true }
    const { fixes } = explainWithFixes(document, momentOf(document, 40_000), { app: '/pair' }, budget)
    expect(fixes[0].change[0].value).toMatchObject({ method: 'PUT', path: '/v2/pods/pair', query: { force: 'true' } })
  })

  it('gets a longer grace period for the container that starts slowly', () => {
    const healthCheck = {
      exec: { command: { shell: 'true' } },
      gracePeriodSeconds: 1,
      intervalSeconds: 2,
      timeoutSeconds: 1,
      delaySeconds: 1,
    }
    const answer = explained({ healthCheck, environment: { MESOSCOPE_HEALTHY_AFTER: '60' } })
    expect([answer.failures.kind, answer.fixes[0].does]).toEqual(['health', 'longerGrace'])
  })

  it.each([
    ['exit', { exec: { command: { shell: 'sleep 2; exit 3' } } }],
    ['pull', { image: { kind: 'DOCKER', id: 'nginx' }, environment: { MESOSCOPE_PULL: 'fail' } }],
    ['fetch', { artifacts: [{ uri: 'https://files.example/a.tgz' }], environment: { MESOSCOPE_FETCH: 'fail' } }],
    ['start', { environment: { MESOSCOPE_START: 'fail' } }],
  ])('whose second container is broken (%s) gets no false cure', (kind, second) => {
    const { failures, fixes } = explained(second)
    expect([failures, fixes]).toMatchObject([{ kind, broken: true, looping: true }, []])
  })
})
