import { describe, expect, it } from 'vitest'
import { INCIDENTS } from '#features/lessons/content/gallery/index.ts'
import { act, cluster, read, submit } from './chapters.fixture.ts'

describe('the lines and rows of chapters', () => {
  const incident = (id) => read(INCIDENTS.find((one) => one.id === id).document)
  const titlesAt = ({ overview, trace }, ms) => overview.chaptersAt(trace.ordinalAt(ms)).map(({ title }) => title)

  it('tell a readiness check from a health check', () => {
    expect(titlesAt(incident('never-ready'), 59_000).at(-1)).toMatch(/The readiness checks do not reach agent-1/)
  })

  it('do not call an app launching while it is unhealthy, or while its kill is unanswered', () => {
    const run = incident('dead-node')
    const rows = run.of('/web').flatMap((chapter) => run.body(chapter).rows)
    const kill = rows.find(({ label }) => label.includes('kill'))
    const killMs = run.trace.at[kill.records[0]]
    expect(titlesAt(run, 25_000).at(-1)).toBe('/web fails its health check on agent-1')
    expect(titlesAt(run, killMs + 1000).at(-1)).toMatch(/but an instance that must stop is out of reach on agent-1\.$/)
  })

  it('say that an offer is too small for the old version only', () => {
    const update = act(20_000, 'updateApp', { force: true, app: { id: '/web', cpus: 2 } })
    const { of, body } = read(cluster([submit(8000, { id: '/web', cpus: 6 }), update], 30_000))
    const [before, after] = of('/web').map((chapter) => body(chapter).rows.find(({ shape }) => shape === 'decline'))
    expect(before.label).toMatch(/4 CPUs, \/web needs 6 CPUs$/)
    expect(after.label).toMatch(/4 CPUs, the old version of \/web needs 6 CPUs$/)
    expect(after.drawnLabel).toMatch(/not enough CPUs for the old version$/)
  })

  it('give a framework that starts later a chapter, although nothing else has happened', () => {
    const frameworks = [
      { id: 'early', kind: 'batch' },
      { id: 'late', kind: 'batch', startAtMs: 30_000 },
    ]
    const { chapters, body } = read({ ...cluster([], 35_000), frameworks })
    const labels = body(chapters[0]).rows.map(({ label }) => label)
    expect(labels.filter((label) => /subscribes|^offers/.test(label)).slice(0, 2)).toEqual([
      'early subscribes',
      expect.stringMatching(/^offers/),
    ])
    expect(chapters.map(({ title }) => title)).toContain('late joins')
  })

  it('let a framework that joins with a job settle when its tasks run, also after a restart of the master', () => {
    const late = { id: 'late', kind: 'batch', startAtMs: 20_000, tasks: [{ id: 't', cpus: 1, mem: 64, runMs: null }] }
    const restart = [
      { atMs: 5000, do: 'crashMaster' },
      { atMs: 8000, do: 'restartMaster' },
    ]
    const { chapters, overview } = read({ ...cluster(restart, 40_000), frameworks: [late] })
    const settled = overview.settledAt(chapters.find(({ title }) => title === 'late joins').id)
    expect(overview.chaptersAt(settled).at(-1)).toMatchObject({ subject: 'late', outcome: 'running' })
  })

  it('keep the case of a name that is also a word', () => {
    const agents = [{ id: 'a', resources: 'cpus:4;mem:4096' }]
    expect(read({ ...cluster([], 5000), agents }).chapters[0].title).toMatch(/^a and Marathon join/)
  })

  it('keep the late kill of the old instance in the chapter of its restart', () => {
    const { document } = INCIDENTS.find(({ id }) => id === 'never-ready')
    const heal = { atMs: 50_000, do: 'healLink', between: ['marathon', 'agent-1'] }
    const { of } = read({ ...document, actions: [...document.actions, heal], untilMs: 90_000 })
    expect(of('/web').map(({ kind, outcome }) => [kind, outcome])).toEqual([
      ['launch', 'running'],
      ['change', 'running'],
    ])
  })

  it('name the cause of a wait at once, although another app used one of the offers', () => {
    const { of, overview, trace } = read(
      cluster([submit(3000, { id: '/small' }), submit(3000, { id: '/big', cpus: 6 })]),
    )
    const settled = overview.settledAt(of('/big')[0].id)
    expect(trace.at[settled]).toBeLessThan(9000)
    expect(overview.chaptersAt(settled).at(-1).title).toBe('/big is waiting: no agent has 6 CPUs free')
    expect(of('/big')[0].remark).toBe('')
  })

  it('say that an app waits for an offer until one comes, and that an upgrade waits for a check', () => {
    const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 4 }]
    const update = act(20_000, 'updateApp', { app: { id: '/web', cmd: 'sleep 2000' } })
    const document = cluster([submit(2000, { id: '/web', healthChecks }), update], 30_000)
    const run = read(document)
    expect([4000, 8000].map((ms) => titlesAt(run, ms).at(-1))).toEqual([
      '/web is waiting for an offer',
      '/web is launching',
    ])
    const { sentences } = run.overview.captionAt(run.of('/web')[1].id, run.trace.ordinalAt(23_000))
    expect(sentences.join(' ')).toMatch(/has not passed a health check yet/)
    expect(titlesAt(read(document, 'zh'), 23_000).at(-1)).toBe('更新 /web：cmd 有改动。版本 2 正在启动。')
  })

  it('say that a quota was served before the shares decided', { tags: 'long' }, () => {
    const tasks = [{ id: 'd', count: 40, cpus: 2, mem: 512, runMs: 4000 }]
    const frameworks = [
      { id: 'dev', kind: 'batch', role: 'dev', refuseMs: 1000, tasks },
      { id: 'prod', kind: 'batch', role: 'prod', startAtMs: 1000, refuseMs: 1000 },
    ]
    const quota = { atMs: 1500, do: 'setQuota', role: 'prod', guarantees: 'cpus:4;mem:2048', limits: 'cpus:4;mem:2048' }
    const { chapters } = read({ ...cluster([quota], 20_000), frameworks })
    expect(chapters.map(({ title }) => title)).toContainEqual(
      expect.stringMatching(/^prod is served first for the quota of role prod\. dev /),
    )
  })
})
