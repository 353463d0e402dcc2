import { mkdirSync, truncateSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { STATE_1_11 } from '#model/import/dumps.fixture.ts'
import { describe, expect, it } from 'vitest'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()

const SMALL = {
  version: 1,
  seed: 5,
  agents: [{ id: 'a', resources: 'cpus:2;mem:1024' }],
  frameworks: [{ id: 'f', kind: 'batch', tasks: [{ id: 't', cpus: 1, mem: 64, runMs: 500 }] }],
  untilMs: 6000,
}

describe('run', () => {
  it('prints the same bytes twice, for a file and for a built-in scenario', async () => {
    expect(await shell.run('run', 'first-app', '--format', 'jsonl')).toBe(0)
    const first = shell.out
    shell.out = ''
    await shell.run('run', 'first-app', '--format', 'jsonl')
    expect(shell.out).toBe(first)
    expect(first.split('\n').length).toBeGreaterThan(100)
  })

  it('numbers records from 0 and ends with a halted record', async () => {
    await shell.run('run', shell.file('small.json', SMALL), '--format', 'jsonl')
    const records = shell.out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as { i: number; type: string; at: number })
    expect(records.map(({ i }) => i)).toEqual(records.map((_, k) => k))
    expect(records.at(-1)).toMatchObject({ type: 'halted', why: 'until', at: 6000 })
  })

  it('keeps ordinals when a lower depth omits records', async () => {
    await shell.run('run', shell.file('small.json', SMALL), '--format', 'jsonl')
    const all = new Set(shell.out.split('\n'))
    shell.out = ''
    await shell.run('run', 'small.json', '--format', 'jsonl', '--depth', '1')
    const shown = shell.out.trimEnd().split('\n')
    expect(shown.length).toBeLessThan(all.size / 2)
    expect(shown.every((line) => all.has(line))).toBe(true)
  })

  it('accepts another seed and another end', async () => {
    await shell.run('run', shell.file('small.json', SMALL), '--seed', '9', '--until', '2.5', '--format', 'jsonl')
    expect(shell.out.trimEnd().split('\n').at(-1)).toContain('"at":2500')
  })

  it('ends when nothing is pending if the scenario has no end', async () => {
    const { untilMs: _untilMs, ...open } = SMALL
    // The task is due while the declined offer is filtered: only the batch after the filter's end launches it.
    const late = { ...open.frameworks[0], tasks: [{ id: 't', atMs: 2500, cpus: 1, mem: 64, runMs: 500 }] }
    await shell.run('run', shell.file('late.json', { ...open, frameworks: [late] }))
    expect(shell.out).toMatch(/f t: TASK_FINISHED seen by scheduler/)
    shell.out = ''
    await shell.run('run', shell.file('busy.json', open), '--format', 'jsonl')
    expect(shell.out.trimEnd().split('\n').at(-1)).toContain('"at":60000,"type":"halted","cause":null,"why":"until"')
    shell.out = ''
    await shell.run('run', shell.file('idle.json', { ...open, frameworks: [] }), '--format', 'jsonl')
    expect(shell.out.trimEnd().split('\n').at(-1)).toContain('"why":"quiet"')
  })

  it.each([
    ['mermaid', /^sequenceDiagram\n {2}participant p0 as /],
    ['plantuml', /^@startuml\n/],
    ['text', /ms {2}/],
  ])('prints %s', async (format, shape) => {
    await shell.run('run', shell.file('small.json', SMALL), '--format', format)
    expect(shell.out).toMatch(shape)
  })

  it.each([
    ['text', 'en', / DECLINE +step 3: decline offer$/m],
    ['text', 'zh', / DECLINE +.*3.*拒绝/m],
    ['mermaid', 'en', /as Scheduler f\n[^]*: \[\d+\] \d+ ms 3 decline offer\n/],
    ['mermaid', 'zh', /拒绝/],
    ['plantuml', 'zh', /拒绝/],
  ])('prints the labels of the figure: %s in %s', async (format, lang, words) => {
    await shell.run('run', shell.file('small.json', SMALL), '--depth', '1', '--format', format, '--lang', lang)
    expect(shell.out).toMatch(words)
  })

  it('runs apps in the DC/OS cluster, and a dump as its own cluster', async () => {
    await shell.run('run', shell.file('web.json', { id: '/web', cmd: 'sleep 60', instances: 2 }), '--until', '20')
    expect(shell.out).toMatch(/web\.instance-\S+: TASK_RUNNING seen by scheduler/)
    shell.out = ''
    expect(await shell.run('state', shell.file('state.json', STATE_1_11), '--at', '5')).toBe(0)
    expect(shell.out).toContain('"name": "prod/kafka"')
    expect(shell.problems.join()).toContain('disconnected in the dump')
    shell.problems = []
    expect(await shell.run('run', shell.file('pod.json', { id: '/pod', containers: [] }))).toBe(2)
    expect(shell.problems).toEqual([expect.stringMatching(/^pod\.json: This is a Marathon pod/)])
  })

  it('opens a link that `link` created', async () => {
    await shell.run('link', shell.file('small.json', SMALL), '--title', 'Tuesday')
    const link = shell.out.trim()
    expect(link).toMatch(/^#.*name=VHVlc2RheQ&/)
    shell.out = ''
    await shell.run('run', link, '--format', 'jsonl')
    const linked = shell.out
    shell.out = ''
    await shell.run('run', 'small.json', '--format', 'jsonl')
    expect(shell.out).toBe(linked)
  })

  it('opens a file that contains a link, and no scenario whose text mentions one', async () => {
    expect(await shell.run('run', shell.file('link.txt', 'https://example.org/#/s/first-app?v=1\n'))).toBe(0)
    const linked = shell.out
    shell.out = ''
    await shell.run('run', 'first-app')
    expect(linked).toBe(shell.out)
    shell.out = ''
    const mentions = { ...SMALL, title: 'as in https://example.org/#/s/first-app' }
    expect(await shell.run('import', shell.file('small.json', mentions))).toBe(0)
    expect(JSON.parse(shell.out)).toMatchObject({ title: mentions.title })
  })

  it('names the files that it does not read beside a scenario', async () => {
    const app = shell.file('web.json', { id: '/web', cmd: 'sleep 60' })
    expect(await shell.run('import', shell.file('small.json', SMALL), app)).toBe(0)
    expect(shell.problems).toEqual(['Not read, since a scenario or a link is opened alone: web.json'])
  })
})

describe('bad input', () => {
  it.each([
    [['run', 'nowhere'], /nowhere: neither a file, nor a link, nor a built-in scenario/],
    [['run'], /SCENARIO: it is missing/],
    [['run', 'first-app', 'docker-app'], /docker-app: one word too many/],
    [['fuzz', 'first-app'], /first-app: one word too many/],
    [['compare', 'first-app', 'list'], /list: this is not a recording/],
    [['run', 'torn'], /torn: not JSON at line 2, column 1: /],
    [['run', 'first-app', '--depth', '4'], /--depth: '4' is none of 1, 2, 3/],
    [['run', 'first-app', '--nonsense'], /--nonsense: there is no such option/],
    [['run', 'first-app', '--until', '1e15'], /--until: '1e15' is above the limit of 1000000000 seconds/],
    [['run', 'first-app', '--until', 'soon'], /--until: 'soon' is not a number of seconds/],
    [['run', '#/d/AAAA'], /link/],
    [['fly'], /fly: there is no such command/],
    [['bench', 'allocator'], /bench: an installed package has no benchmarks/],
    [['link', 'first-app', '--redact', '--no-redact'], /--no-redact: it cannot be used with --redact/],
    [['link', 'first-app', '--title', 'x'.repeat(141)], /--title: expected 1 to 140 characters, not 141/],
    [['link', 'first-app', '--at', '999999'], /--at: the run has only \d+ records/],
    [['sweep', 'first-app', '--seeds', '1..3', '--find', 'count('], /--find: at \d+/],
    [['explain', 'first-app'], /--app/],
    [['app', 'nowhere.json'], /nowhere.json: there is no such file/],
    [['conform', 'nowhere'], /nowhere: there is no such file or folder/],
  ])('%j', async (words, sentence) => {
    shell.file('list', '{}\n')
    shell.file('torn', '{ "version": 1,\n}')
    expect(await shell.run(...words)).toBe(2)
    expect(shell.out).toBe('')
    expect(shell.problems.join('\n')).toMatch(sentence)
  })

  it('reports each error of a scenario with its path', async () => {
    const bad = { ...SMALL, sede: 4, agents: [{ id: 'a', resources: 'cpus:two' }] }
    expect(await shell.run('run', shell.file('bad.json', bad))).toBe(2)
    expect(shell.problems).toHaveLength(2)
    expect(shell.problems.some((line) => line.startsWith('/sede: '))).toBe(true)
    expect(shell.problems.some((line) => line.startsWith('/agents/0/resources: '))).toBe(true)
  })
})

describe('app', () => {
  it('answers as an empty cluster would, one line per file', async () => {
    const good = shell.file('good.json', { id: '/web', cmd: 'sleep 60' })
    const bad = shell.file('bad.json', { id: '/w_b', cmd: 'sleep 60' })
    expect(await shell.run('app', good, bad)).toBe(0)
    const [first, second] = shell.out
      .trimEnd()
      .split('\n')
      .map((line) => JSON.parse(line) as Record<string, unknown>)
    expect(first).toMatchObject({ file: 'good.json', status: 201, body: { id: '/web', cpus: 1, mem: 128 } })
    expect(second).toMatchObject({ file: 'bad.json', status: 422 })
  })

  it('answers no file if one of them is not text', async () => {
    const app = shell.file('app.json', { id: '/web', cmd: 'sleep 60' })
    writeFileSync(path.join(shell.folder, 'picture.json'), Buffer.from([0x89, 0x50, 0x4e, 0x47, 13, 10, 26, 10, 0]))
    expect(await shell.run('app', app, 'picture.json')).toBe(2)
    expect([shell.out, shell.problems]).toEqual(['', ['picture.json: this is a picture']])
  })

  it('names the files of a folder relative to it, without those of hidden folders', async () => {
    for (const folder of ['apps', 'apps/.git']) mkdirSync(path.join(shell.folder, folder))
    for (const name of ['apps/bad.json', 'apps/.git/HEAD']) shell.file(name, { id: '/web', cmd: 'x', cpus: 'one' })
    expect(await shell.run('app', '--check', 'apps')).toBe(1)
    expect(shell.out).toMatch(/^apps[/\\]bad\.json:1: [^\n]+\n$/)
  })
})

describe('conform', () => {
  const CASE = {
    name: 'one',
    kind: 'sorter',
    source: 'test',
    features: ['sorter'],
    steps: [
      { do: 'addAgent', agent: 'a', resources: 'cpus:4' },
      { do: 'addClient', client: 'x' },
      { expect: 'order', clients: ['x'] },
    ],
  }

  it('reports each case and the totals', async () => {
    shell.file('one.json', CASE)
    shell.file('two.json', { ...CASE, name: 'two', steps: [...CASE.steps, { expect: 'order', clients: ['y'] }] })
    expect(await shell.run('conform', '.')).toBe(1)
    expect(shell.out).toMatch(/^ok one\nFAIL two: .+\n1 passed, 1 failed\n$/)
    shell.out = ''
    expect(await shell.run('conform', '.', '--only', shell.file('list', 'one\n'))).toBe(0)
    expect(shell.out).toBe('ok one\n1 passed, 0 failed\n')
  })

  it('reports a file that is not JSON with the position of its error', async () => {
    shell.file('torn.json', '{ "kind": "sorter",\n}')
    expect(await shell.run('conform', '.')).toBe(1)
    expect(shell.out).toMatch(/^FAIL torn: [^\n]*line 2, column 1/)
  })

  it('fails if a folder has no case', async () => {
    shell.file('other.json', {})
    expect(await shell.run('conform', '.')).toBe(2)
    expect(shell.problems.join()).toContain('there is no case to run')
  })

  it('reports a case that the list names but that is missing', async () => {
    shell.file('one.json', CASE)
    expect(await shell.run('conform', '.', '--only', shell.file('list', 'three\n'))).toBe(1)
    expect(shell.out).toContain('FAIL three: not found')
  })
})

describe('sweep', () => {
  it('splits by shard, and the shards together find the same hits as the whole', { tags: 'long' }, async () => {
    const scenario = shell.file('small.json', SMALL)
    const seeds = async (...more: string[]) => {
      shell.out = ''
      await shell.run('sweep', scenario, '--seeds', '1..6', '--find', 'count(DECLINE) > 0', ...more)
      return shell.out
        .trimEnd()
        .split('\n')
        .map((line) => JSON.parse(line) as { seed?: number; runs?: number; hits?: number })
    }
    const whole = await seeds()
    const parts = [...(await seeds('--shard', '1/2')), ...(await seeds('--shard', '2/2'))]
    const found = (rows: { seed?: number }[]) => rows.flatMap(({ seed }) => seed ?? []).sort((a, b) => a - b)
    expect(found(parts)).toEqual(found(whole))
    expect(whole.at(-1)).toMatchObject({ runs: 6, hits: found(whole).length })
    expect(found(whole).length).toBeGreaterThan(0)
  })

  it('notes names in the condition that no run has', async () => {
    const find = ['sweep', shell.file('small.json', SMALL), '--seeds', '1..2', '--find'] as const
    expect(await shell.run(...find, 'waits(/web) > 1s or count(DECLIN) > 0 or count(DECLINE) > 99')).toBe(0)
    expect(shell.problems).toEqual([
      'note: --find: no run has /web, named in waits(/web)',
      'note: --find: no run has DECLIN, named in count(DECLIN); did you mean DECLINE?',
    ])
  })
})

describe('input above the limits', () => {
  it('a link longer than the maximum file name is opened as a link', { tags: 'long' }, async () => {
    const apps = Array.from({ length: 120 }, (_, i) => ({
      atMs: 1000 + i,
      do: 'submitApp',
      framework: 'm',
      app: { id: `/app-${i}`, cmd: `echo ${Math.sin(i)} ${Math.cos(i)} ${Math.tan(i)}`, cpus: 0.1, mem: 32 },
    }))
    const scenario = { version: 1, agents: [{ id: 'a' }], frameworks: [{ id: 'm', kind: 'marathon' }], actions: apps }
    await shell.run('link', '--no-redact', shell.file('apps.json', { ...scenario, untilMs: 2000 }))
    const link = shell.out.trim()
    expect(link.length).toBeGreaterThan(4096)
    expect(await shell.run('run', link)).toBe(0)
  })

  it('a word longer than the maximum file name is refused with a sentence', async () => {
    expect(await shell.run('run', 'x'.repeat(5000))).toBe(2)
    expect(shell.problems.join()).toMatch(/^x{200}…: neither a file, nor a link, nor a built-in scenario/)
  })

  it('a file of 257 MiB is refused before it is read', async () => {
    truncateSync(path.join(shell.folder, shell.file('large.json', '')), 257 * 1024 * 1024)
    expect(await shell.run('run', 'large.json')).toBe(2)
    expect(shell.problems).toEqual(['large.json: this is larger than 256 MiB and was not read'])
  })

  it('a million instances are refused, with the path and the limit', async () => {
    const app = { id: '/a', cmd: 'x', instances: 1_000_000 }
    const actions = [{ atMs: 1, do: 'submitApp', framework: 'm', app }]
    const scenario = { version: 1, agents: [{ id: 'a' }], frameworks: [{ id: 'm', kind: 'marathon' }], actions }
    expect(await shell.run('run', shell.file('many.json', scenario))).toBe(2)
    expect(shell.problems).toEqual(['/actions/0/app/instances: expected at most 100000 instances, found 1000000'])
  })
})
