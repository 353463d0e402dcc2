// @module-tag long
import { describe, expect, it } from 'vitest'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()

const scenario = (...actions) => ({
  version: 1,
  agents: [{ id: 'a', resources: 'cpus:4;mem:4096' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [{ atMs: 2000, do: 'submitApp', framework: 'marathon', app: { id: '/web', cmd: 'sleep 999' } }, ...actions],
})

describe('warnings', () => {
  const late = scenario({ atMs: 90_000, do: 'crashMaster' }, { atMs: 9000, do: 'failTask', task: 'nobody' })

  it.each([['run', '--depth', '1'], ['state'], ['explain', '--app', '/web']])(
    'are printed by %s',
    async (name, ...options) => {
      expect(await shell.run(name, shell.file('a.json', late), ...options)).toBe(0)
      expect(shell.problems).toEqual([
        expect.stringMatching(/^warning: \/actions\/1\/atMs: never happens/),
        expect.stringMatching(/^note: failTask at 9 s did nothing: /),
      ])
    },
  )

  it.each([
    ['run', '--until', '3'],
    ['explain', '--app', '/files'],
    ['app', '--check'],
  ])('about a real cluster are printed by %s', async (name, ...options) => {
    const app = { id: '/files', args: ['/opt/server'], container: { type: 'MESOS' } }
    expect(await shell.run(name, shell.file('app.json', app), ...options)).toBe(0)
    expect(shell.problems.filter((line) => /warning: .*\/args: .*needs cmd instead of args/.test(line))).toHaveLength(1)
  })

  it('follow the end that an option sets', async () => {
    await shell.run(
      'state',
      shell.file('a.json', scenario({ atMs: 70_000, do: 'crashAgent', agent: 'a' })),
      '--at',
      '71',
    )
    await shell.run('run', shell.file('b.json', scenario()), '--until', '1')
    expect(shell.problems).toEqual([])
  })
})

describe('control characters in a document', () => {
  const text = '\u001b[31mRED\u009b0m\u007f\r\nFAKE LINE'
  const app = { id: '/evil', cmd: text, labels: { [text]: text }, env: { TOKEN: text }, [text]: 1, user: text }
  const request = { atMs: 9000, do: 'request', framework: 'marathon', method: 'POST', path: `/v2/${text}` }
  const evil = {
    ...scenario(
      { atMs: 9000, do: 'failTask', task: text },
      { atMs: 3000, do: 'submitApp', framework: 'marathon', app },
      request,
    ),
    title: text,
    untilMs: 10_000,
  }

  it.each([
    ...['text', 'jsonl', 'mermaid', 'plantuml'].map((format) => [['run', '--format', format], evil]),
    [['state'], evil],
    [['import'], evil],
    [['link', '--redact'], evil],
    [['app'], app],
    [['app', '--check'], { ...app, id: text }],
    [['run'], { ...evil, [text]: 1 }],
  ])('do not reach the terminal through %j', async ([name, ...options], document) => {
    await shell.run(name, shell.file('a.json', document), ...options)
    const output = [shell.out, ...shell.problems].join('\n')
    expect(output.length).toBeGreaterThan(0)
    expect(output).not.toMatch(/[^\P{Cc}\n]|^FAKE LINE/mu)
  })
})
