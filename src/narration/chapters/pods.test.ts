import { describe, expect, it } from 'vitest'
import { wordsFor } from '#content/locales/allLanguages.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { launchOfTask } from '../cluster/launch.ts'
import { historyOf } from '#facts/history/history.ts'
import { overviewOf } from './overview.ts'

const framework = 'marathon'
const exec = { command: { shell: 'sleep 600' } }
const containers = ['one', 'two'].map((name) => ({ name, resources: { cpus: 1, mem: 64 }, exec }))

describe('a pod', () => {
  it('has chapters for its launch, scaling and deletion', () => {
    const { value: scenario } = parseScenario({
      version: 1,
      agents: [{ id: 'a', resources: 'cpus:8;mem:4096;disk:1000' }],
      frameworks: [{ id: framework, kind: 'marathon' }],
      actions: [
        { atMs: 2000, do: 'request', framework, method: 'POST', path: '/v2/pods', body: { id: '/pair', containers } },
        { atMs: 20_000, do: 'scaleApp', framework, app: '/pair', instances: 2 },
        { atMs: 40_000, do: 'destroyApp', framework, app: '/pair' },
      ],
      untilMs: 90_000,
    })
    const { trace } = simulate(scenario)
    const overview = overviewOf(trace, scenario, wordsFor('en', 'chapters'))
    const chapters = overview.chaptersAt(trace.count - 1)
    const own = chapters.filter(({ title }) => title.includes('/pair'))
    expect(own.map(({ outcome }) => outcome)).toEqual(['running', 'running', 'stopped'])
    expect(JSON.stringify(overview.bodyAt(own[0].id, trace.count - 1).rows[0])).toContain('2.1 CPUs, 160 MB')
    for (const { id } of own) expect(overview.settledAt(id)).not.toBe(null)
  })
})

describe('a pod with an image', () => {
  function launched(environment, untilMs) {
    const image = { kind: 'DOCKER', id: 'nginx' }
    const body = { id: '/pair', containers: [{ ...containers[0], image, environment }, containers[1]] }
    const { value: scenario } = parseScenario({
      version: 1,
      agents: [{ id: 'a', resources: 'cpus:8;mem:4096;disk:1000', imagePullMs: 20_000, fetchMs: 2000 }],
      frameworks: [{ id: framework, kind: 'marathon' }],
      actions: [{ atMs: 2000, do: 'request', framework, method: 'POST', path: '/v2/pods', body }],
      untilMs,
    })
    const { trace } = simulate(scenario)
    const ordinal = trace.count - 1
    const overview = overviewOf(trace, scenario, wordsFor('en', 'chapters'))
    const chapter = overview.chaptersAt(ordinal).find(({ title }) => title.includes('/pair'))
    const now = { trace, scenario, ordinal, at: untilMs }
    const { awaited } = launchOfTask(now, framework, historyOf(now).tasks.at(-1).id)
    const { phases, progress } = launchOfTask(now, framework, awaited)
    const longest = phases
      .filter(({ kind }) => kind !== 'offer')
      .sort((a, b) => b.toMs - b.fromMs - (a.toMs - a.fromMs))
    const rows = overview.bodyAt(chapter.id, ordinal).rows.map(({ label }) => label)
    return { remark: chapter.remark, rows: rows.join('\n'), longest: longest[0].kind, progress }
  }

  it('shows a slow pull as a pull, also for the container that only waits for it', () => {
    expect(launched({}, 15_000)).toMatchObject({ longest: 'pulling', progress: 'underWay' })
    const done = launched({}, 40_000)
    expect(done).toMatchObject({ longest: 'pulling', progress: 'done' })
    expect(done.remark).toContain('mostly pulling nginx')
    expect(done.rows).toMatch(/nginx.*: (?:19|20)/)
  })

  it('shows a failed pull as a pull', () => {
    const failed = launched({ MESOSCOPE_PULL: 'fail' }, 9500)
    expect(failed).toMatchObject({ longest: 'pulling', progress: 'failed' })
    expect(failed.rows).toMatch(/pull.*nginx/i)
  })
})
