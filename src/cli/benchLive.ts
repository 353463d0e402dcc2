/**
 * Benchmarks the live cluster under load: time to answer a polling client, and time per second of its clock while
 * programs send requests.
 */
import { runToCompletion } from '#base/steps.ts'
import { Cluster } from '#live/cluster.ts'
import type { Query } from '#live/http.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { calibration } from '#sim/allocator/bench.ts'
import { type BenchRow, medianMs, nowMs, rowMaker } from './bench.ts'
import { CliError } from './cliError.ts'

const APPS = 1000
const REQUESTS = 500
const TICK_MS = 25
const HEADERS = { host: 'localhost:4173', 'content-type': 'application/json', 'user-agent': 'bench' }
const NO_QUERY: Query = new Map()

/** A cluster with 1,000 running apps, whose clock the benchmark controls. */
class LoadedCluster {
  private readonly cluster: Cluster
  private wallMs = 0

  constructor() {
    const [first] = DCOS_CLUSTER.agents
    const cluster = Cluster.of({ ...DCOS_CLUSTER, agents: [{ ...first, count: 100 }] })
    if (!cluster.ok) throw new CliError(cluster.error.map(({ path, message }) => `${path}: ${message}`))
    this.cluster = cluster.value
    const apps = Array.from({ length: APPS }, (_, k) => ({ id: `/app-${k}`, cmd: 'sleep 100000', cpus: 0.1, mem: 32 }))
    this.ask('PUT', '/v2/apps', JSON.stringify(apps))
    this.setSpeed(100) // Fast-forwards until all apps run.
    this.advanceClock(10_000)
    const running = this.ask('GET', '/v2/tasks').split('TASK_RUNNING').length - 1
    if (running < APPS) throw new CliError(`${running} of ${APPS} apps run`)
  }

  setSpeed(speed: number): void {
    this.cluster.clock.change(this.wallMs, { speed })
  }

  /** Text of an answer, as the server sends it. */
  ask(method: string, path: string, body = ''): string {
    const response = this.cluster.answer({ method, path, query: NO_QUERY, headers: HEADERS, body }, this.wallMs)
    // A response is an event stream (`open`), a generator that computes the JSON (`steps`), or the JSON itself.
    if ('open' in response) return ''
    return JSON.stringify('steps' in response ? runToCompletion(response.steps).json : response.json)
  }

  /** Advances the clock, with requests distributed over the time. */
  advanceClock(ms: number, requests = 0): void {
    const step = requests === 0 ? TICK_MS : ms / requests
    for (let passed = 0; passed < ms; passed += step) {
      this.wallMs += step
      if (requests === 0) this.cluster.tick(this.wallMs)
      else this.ask('GET', `/v2/apps/app-${Math.trunc(passed) % APPS}`)
    }
  }
}

export function benchLive(): readonly BenchRow[] {
  const cluster = new LoadedCluster()
  const row = rowMaker('live')
  const poll = medianMs(() => cluster.ask('GET', '/v2/apps'))
  const bySpeed = [1, 10, 100].map((speed) => {
    cluster.setSpeed(speed)
    const ms = medianMs(() => cluster.advanceClock(1000, REQUESTS))
    return row(`a second of the clock × ${speed}, ${REQUESTS} requests`, 'ms', ms)
  })
  return [row(`GET /v2/apps, ${APPS} apps`, 'ms', poll), ...bySpeed, row('calibration loop', 'ms', calibration(nowMs))]
}
