// @module-tag long
import { describe, expect, it } from 'vitest'
import { simulate } from './library.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()

function withApp(app) {
  const submit = { atMs: 7000, do: 'submitApp', framework: 'marathon', app: { id: '/db', cmd: 'sleep 1000', ...app } }
  const agents = [{ id: 'node', count: 2, resources: 'cpus:2;mem:2048;ports:[31000-32000]' }]
  return { version: 1, agents, frameworks: [{ id: 'marathon', kind: 'marathon' }], actions: [submit], untilMs: 15_000 }
}
const tooLarge = () => shell.file('large.json', withApp({ cpus: 3 }))

describe('run', () => {
  it('prints a summary of a line for each chapter', async () => {
    expect(await shell.run('run', tooLarge(), '--format', 'summary')).toBe(0)
    const lines = shell.out.trimEnd().split('\n')
    expect(lines).toEqual([
      expect.stringMatching(/ join$/),
      expect.stringMatching(/^7\.0 s {2}\/db is waiting: no agent has 3 CPUs free/),
    ])
  })

  it('prints the summary in Chinese', async () => {
    await shell.run('run', tooLarge(), '--format', 'summary', '--lang', 'zh')
    expect(shell.out).toContain('/db 在等待')
  })

  it('prints the chapters as the library has them', async () => {
    await shell.run('run', tooLarge(), '--format', 'chapters')
    const run = simulate(withApp({ cpus: 3 }))
    const chapters = JSON.parse(shell.out)
    expect(chapters).toEqual(run.chapters())
    expect(chapters[1]).toMatchObject({ fromMs: 7000, subject: '/db', outcome: 'waiting', why: 'InsufficientCpus' })
    expect(new Set(chapters[1].rows.at(-1).records.map((i) => run.record(i).name))).toEqual(new Set(['DECLINE']))
  })

  it('prints the timeline as the library has it, up to --until', async () => {
    await shell.run('run', 'first-app', '--format', 'timeline', '--until', '20')
    const timeline = JSON.parse(shell.out)
    expect(timeline).toEqual(simulate('first-app', { untilMs: 20_000 }).timeline())
    const spans = [{ state: 'launching' }, { state: 'running', toMs: 20_000 }]
    expect(timeline).toMatchObject({ endMs: 20_000, workloads: [{ tasks: [{ version: 1, spans, endedBy: null }] }] })
  })

  it.each([
    ['mermaid', /^sequenceDiagram\n[^]*\n {2}p0->>p1: \(4\) run \/db/],
    ['plantuml', /^@startuml\n[^]*\n== 7 s: Submit \/db · waiting[^]*@enduml\n$/],
  ])('draws the Overview in %s', async (format, shape) => {
    await shell.run('run', tooLarge(), '--format', format, '--view', 'overview')
    expect(shell.out).toMatch(shape)
  })

  it.each([
    [['--view', 'overview'], /--view: the Overview needs/],
    [['--format', 'summary', '--view', 'records'], /--view/],
    [['--format', 'summary', '--depth', '1'], /--depth/],
  ])('refuses %j', async (options, problem) => {
    expect(await shell.run('run', 'first-app', ...options)).not.toBe(0)
    expect([shell.out, shell.problems.join()]).toEqual(['', expect.stringMatching(problem)])
  })
})

describe('explain --format text', () => {
  it('says why an app waits, and what helps', async () => {
    await shell.run('explain', tooLarge(), '--app', '/db', '--format', 'text')
    const [standing, cause, next, heading, fix] = shell.out.split('\n')
    expect(standing).toBe('/db has been waiting since 7 s: 0 of 1 running at 15 s.')
    expect(cause).toContain('3 CPUs')
    expect(next).toBe('If you do nothing, it will still be waiting in an hour.')
    expect(heading).toContain('tried on this run')
    expect(fix).toMatch(/^- .*: \d+ of \d+ (?:is|are) running within (?:a second|\d+ s)$/)
  })

  it('says that an app runs, or how it has failed', async () => {
    await shell.run('explain', shell.file('well.json', withApp({})), '--app', '/db', '--format', 'text')
    expect(shell.out).toBe('/db is not waiting: 1 of 1 running at 15 s.\n')
    await shell.run('explain', shell.file('exit.json', withApp({ cmd: 'exit 3' })), '--app', '/db', '--format', 'text')
    expect(shell.out).toMatch(/It failed .*TASK_FAILED: “Command exited with status 3”/)
  })
})
