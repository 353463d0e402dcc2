import { describe, expect, it } from 'vitest'
import { WORDS } from '#views/diagram/diagram.fixture.ts'
import { historyOf } from '#facts/history/history.ts'
import { overviewOfRun } from '#narration/chapters/overview.fixture.ts'
import { overviewOf } from '#narration/chapters/overview.ts'
import { RUNNING_CLUSTER } from './running-cluster.ts'

function runUntil(untilMs: number, ...actions: readonly object[]) {
  const run = overviewOfRun({ ...RUNNING_CLUSTER, untilMs, actions: [...RUNNING_CLUSTER.actions, ...actions] })
  const overview = overviewOf(run.trace, run.scenario, WORDS)
  const chapters = overview.chaptersAt(run.end).filter(({ subject, kind }) => subject === 'batch' && kind !== 'offer')
  const labelsOf = ({ id }) => overview.bodyAt(id, run.end).rows.map(({ label }) => label)
  const tasks = historyOf(run).tasks.filter(({ framework }) => framework === 'batch')
  const launches = tasks.map(({ id, acceptOrdinal }) => `${id} at ${Math.floor(run.trace.at[acceptOrdinal] / 1000)}`)
  return { ...run, chapters: chapters.slice(1), labelsOf, launches } // The first chapter is the framework's start.
}

describe('A running cluster', () => {
  it('starts a batch task about every 40 s, and keeps them in two workloads and one chapter', () => {
    const run = runUntil(290_000)
    expect(run.launches).toEqual([
      'report-0 at 35',
      'backup-0 at 60',
      'report-1 at 95',
      'report-2 at 155',
      'backup-1 at 180',
      'report-3 at 215',
      'report-4 at 275',
    ])
    expect(historyOf(run).workloads.map(({ id }) => id)).toEqual(['/web', '/db', 'report', 'backup'])
    expect(run.chapters).toMatchObject([{ outcome: 'running' }])
    const labels = run.labelsOf(run.chapters[0])
    expect(labels[0]).toContain('report every 60 s (1 CPU, 512 MB)')
    expect(labels).toContain('batch wants to run backup (2 CPUs, 1 GB)')
    expect(labels.filter((label) => label.includes('waited'))).toEqual([])
  })

  it('says why a task waits in a full cluster, and launches it when resources are free', () => {
    const app = { id: '/big', cmd: './serve', cpus: 1, mem: 64, instances: 10 }
    const run = runUntil(
      78_000,
      { atMs: 40_000, do: 'submitApp', framework: 'marathon', app },
      { atMs: 73_000, do: 'destroyApp', framework: 'marathon', app: '/big' },
    )
    expect(run.chapters.map(({ outcome }) => outcome)).toEqual(['running', 'waiting', 'running'])
    expect(run.chapters[1]).toMatchObject({ fromMs: 60_000, title: expect.stringContaining('2 CPUs') })
    expect(run.launches.at(-1)).toMatch(/^backup-0 at 7[345]$/)
  })

  it('goes on after its scheduler has crashed, with the tasks that arrived meanwhile', () => {
    const crash = { atMs: 50_000, do: 'crashScheduler', framework: 'batch' }
    const run = runUntil(170_000, crash, { ...crash, atMs: 100_000, do: 'restartScheduler' })
    expect(run.launches.toSorted()).toEqual(['backup-0 at 100', 'report-0 at 35', 'report-1 at 100', 'report-2 at 155'])
  })

  it('gives a recurring job that is submitted later no backlog, and ends it after its last task', () => {
    const tasks = [{ id: 'ping', cpus: 0.1, count: 3, intervalMs: 10_000, runMs: 3000 }]
    const run = runUntil(79_000, { atMs: 42_000, do: 'submitTasks', framework: 'batch', tasks })
    expect(run.launches.filter((text) => text.startsWith('ping'))).toEqual([
      'ping-0 at 42',
      'ping-1 at 52',
      'ping-2 at 62',
    ])
    expect(run.chapters.at(-1).outcome).toBe('finished')
    expect(run.chapters.length).toBeLessThanOrEqual(3)
  })
})
