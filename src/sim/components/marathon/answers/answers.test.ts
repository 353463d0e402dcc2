import { describe, expect, it } from 'vitest'
import { parseScenario } from '#model/scenario/parse.ts'
import { startRun } from '../../../simulate.ts'
import { appAnswer } from './apps.ts'
import { deploymentsAnswer, queueAnswer } from './queue.ts'
import { marathonView } from './view.ts'

const WEB = { id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 128 }

/** Marathon's data at a given time, with an app submitted at 7 s. */
function viewAt(untilMs: number, app: object, actions: readonly object[] = []) {
  const scenario = parseScenario({
    version: 1,
    agents: [{ id: 'node', resources: 'cpus:4;mem:4096;ports:[31000-31100]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 7000, do: 'submitApp', framework: 'marathon', app: { ...WEB, ...app } }, ...actions],
  })
  if (!scenario.ok) throw new Error(JSON.stringify(scenario.error))
  const run = startRun(scenario.value)
  run.advance({ untilMs })
  const view = marathonView(run.view(), 'marathon')
  if (!view) throw new Error('no leader')
  return view
}

describe("the health of a task in Marathon's answers", () => {
  const check = {
    portIndex: 0,
    path: '/',
    gracePeriodSeconds: 1,
    intervalSeconds: 5,
    timeoutSeconds: 2,
    maxConsecutiveFailures: 0,
  }
  const causeOf = (protocol: string, actions: readonly object[]) =>
    appAnswer(viewAt(40_000, { healthChecks: [{ ...check, protocol }] }, actions), '/web', new Set()) as {
      readonly app: { readonly tasks: readonly { readonly healthCheckResults: readonly object[] }[] }
    }

  it.each([
    ['HTTP', 'TCP idle-timeout encountered on connection to [node:PORT], no bytes passed in the last 2 seconds'],
    ['TCP', 'SocketTimeoutException: connect timed out'],
  ])('contains the cause of the last failure: %s', (protocol, cause) => {
    const { app } = causeOf(protocol, [{ atMs: 20_000, do: 'cutLink', between: ['marathon', 'node'] }])
    const [result] = app.tasks[0]?.healthCheckResults ?? []
    const { lastFailureCause = '' } = result as { readonly lastFailureCause?: string }
    expect(lastFailureCause.replace(/:31\d{3}\]/, ':PORT]')).toBe(cause)
  })

  it('has no cause without a failure', () => {
    const [result] = causeOf('HTTP', []).app.tasks[0]?.healthCheckResults ?? []
    expect(result).toMatchObject({ alive: true })
    expect(result).not.toHaveProperty('lastFailureCause')
  })
})

describe('a queued app', () => {
  it('is overdue without a backoff', () => {
    expect(queueAnswer(viewAt(20_000, { cpus: 64 }), [])).toMatchObject({ queue: [{ delay: { overdue: true } }] })
  })

  it.each([
    [999, false],
    [1000, true],
  ])('is overdue %i ms after the end of its backoff: %s', (ms, overdue) => {
    const view = viewAt(20_000, { cmd: 'exit 1', backoffSeconds: 60 })
    const [delay] = view.data.delays.values()
    const now = (delay?.reference ?? 0) + 60_000 + ms
    expect(queueAnswer({ ...view, now }, [])).toMatchObject({ queue: [{ delay: { timeLeftSeconds: 0, overdue } }] })
  })
})

describe('results of readiness checks', () => {
  const check = { portName: 'default', intervalSeconds: 5, timeoutSeconds: 2 }
  const env = { MESOSCOPE_READY_AFTER: '12' }
  const resultsAt = (untilMs: number, more: object = {}) => {
    const view = viewAt(untilMs, { env, readinessChecks: [{ ...check, ...more }] })
    const [deployment] = deploymentsAnswer(view) as { currentActions: { readinessCheckResults: object[] }[] }[]
    const { app } = appAnswer(view, '/web', new Set(['readiness'])) as { app: { readinessCheckResults: object[] } }
    return { inDeployment: deployment?.currentActions[0]?.readinessCheckResults, inApp: app.readinessCheckResults }
  }

  it('are in the running deployment and in its app, and end with the deployment', () => {
    const { inDeployment, inApp } = resultsAt(14_000)
    const taskId = expect.stringMatching(/_app\.1$/) as string
    expect(inDeployment).toEqual([{ name: 'readinessCheck', taskId, ready: false }])
    expect(inApp).toEqual(inDeployment)
    expect(resultsAt(40_000)).toEqual({ inDeployment: undefined, inApp: [] })
  })

  it('contain the response only with preserveLastResponse', () => {
    expect(resultsAt(14_000, { preserveLastResponse: true }).inApp).toMatchObject([{ lastResponse: { status: 503 } }])
  })
})
