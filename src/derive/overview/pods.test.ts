import { describe, expect, it } from 'vitest'
import { CHAPTERS_TEXTS } from '#content/locales/features/chapters.ts'
import { wordsFor } from '#content/locales/words.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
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
    const overview = overviewOf(trace, scenario, wordsFor('en', CHAPTERS_TEXTS))
    const chapters = overview.chaptersAt(trace.count - 1)
    const own = chapters.filter(({ title }) => title.includes('/pair'))
    expect(own.map(({ outcome }) => outcome)).toEqual(['running', 'running', 'stopped'])
    expect(JSON.stringify(overview.bodyAt(own[0].id, trace.count - 1).rows[0])).toContain('2.1 CPUs, 160 MB')
    for (const { id } of own) expect(overview.settledAt(id)).not.toBe(null)
  })
})
