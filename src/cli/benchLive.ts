/**
 * Benchmarks the live cluster (a simulation that follows the wall clock and answers HTTP requests): the time to list
 * all apps, and the time to process one second of the clock with 500 requests.
 */
import { assert } from '#base/assert.ts'
import { Cluster } from '#live/cluster.ts'
import type { Query, Reply } from '#live/http.ts'
import { DCOS_CLUSTER } from '#model/import/dcos.ts'
import { calibration } from '#sim/allocator/bench.ts'
import { type BenchRow, medianMs, nowMs, rowMaker } from './bench.ts'
import { CliError } from './cliError.ts'

const APPS = 1000
const REQUESTS = 500
const TICK_MS = 25
const HEADERS = { host: 'localhost:4173', 'content-type': 'application/json', 'user-agent': 'bench' }
const NO_QUERY: Query = new Map()

/** Measures a cluster with 1,000 running apps, whose clock the benchmark controls. */
export function benchLive(): readonly BenchRow[] {
  const created = Cluster.of({ ...DCOS_CLUSTER, agents: [{ ...DCOS_CLUSTER.agents[0], count: 100 }] })
  assert(created.ok, 'the default cluster is valid')
  const cluster = created.value
  let wallMs = 0
  /** Text of an answer, as the server sends it. None of the requests here gets a stream. */
  const ask = (method: string, path: string, body = ''): string =>
    JSON.stringify((cluster.answer({ method, path, query: NO_QUERY, headers: HEADERS, body }, wallMs) as Reply).json)
  const sendRequestsForOneSecond = (): void => {
    for (let passedMs = 0; passedMs < 1000; passedMs += 1000 / REQUESTS) {
      wallMs += 1000 / REQUESTS
      ask('GET', `/v2/apps/app-${Math.trunc(passedMs) % APPS}`)
    }
  }

  const apps = Array.from({ length: APPS }, (_, k) => ({ id: `/app-${k}`, cmd: 'sleep 100000', cpus: 0.1, mem: 32 }))
  ask('PUT', '/v2/apps', JSON.stringify(apps))
  cluster.clock.change(wallMs, { speed: 100 }) // Fast-forwards until all apps run.
  while (wallMs < 10_000) cluster.tick((wallMs += TICK_MS))
  const running = ask('GET', '/v2/tasks').split('TASK_RUNNING').length - 1
  if (running < APPS) throw new CliError(`${running} of ${APPS} apps run`)

  const row = rowMaker('live')
  const poll = medianMs(() => ask('GET', '/v2/apps'))
  const bySpeed = [1, 10, 100].map((speed) => {
    cluster.clock.change(wallMs, { speed })
    return row(`a second of the clock × ${speed}, ${REQUESTS} requests`, 'ms', medianMs(sendRequestsForOneSecond))
  })
  return [row(`GET /v2/apps, ${APPS} apps`, 'ms', poll), ...bySpeed, row('calibration loop', 'ms', calibration(nowMs))]
}
