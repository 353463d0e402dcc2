// @module-tag long
import { execSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { argumentsOf, DOCUMENTED, isServer, PROGRAM, writeDumps, writeInputs } from './documents.fixture.ts'
import { shellForEach } from './shell.fixture.ts'

const shell = shellForEach()
const SUM = /^cat hits-/
/** Commands that `installed.package.test.ts` runs, in addition to the servers. */
const OF_PACKAGE = /^(npm (pack|install)|curl |node \w+\.mjs$)/
/** Commands that `checkout.package.test.ts` runs. */
const OF_CHECKOUT = /^(npm (start|run (dev|build))$|npm run build && npx vite preview |(npm run|mesoscope) bench)/
/** The first are this test run or parts of it; the others need a remote host, a Docker engine or a Kubernetes cluster. */
const NOT_RUN = /^(npm test( -- --all)?$|npm run check$|rsync |docker |kubectl )/

const calls = DOCUMENTED.filter(({ line }) => PROGRAM.test(line) && !isServer(line) && !OF_CHECKOUT.test(line))

/** Reduces searches to a few seeds; the documents' numbers would take too long. */
const fewer = (word: string): string => word.replace(/^(\d+)\.\.\d+$/, '$1..3').replace(/^500$/, '5')

async function outputOf(...words: string[]): Promise<string> {
  shell.out = ''
  expect(await shell.run(...words), shell.problems.join('\n')).toBe(0)
  return shell.out
}

describe('a command in a document', () => {
  it('has a test, or a reason to have none', () => {
    expect(calls).not.toEqual([])
    const kinds = [PROGRAM, SUM, OF_PACKAGE, OF_CHECKOUT, NOT_RUN]
    expect(DOCUMENTED.filter(({ line }) => !kinds.some((kind) => kind.test(line)))).toEqual([])
  })

  it('names the tarball of this version, because Windows shells do not expand a wildcard', () => {
    const { version } = JSON.parse(readFileSync(new URL('../../package.json', import.meta.url), 'utf8'))
    const tarballs = DOCUMENTED.flatMap(({ line }) => line.match(/mesoscope-\S+\.tgz/g) ?? [])
    expect([...new Set(tarballs)]).toEqual([`mesoscope-${version}.tgz`])
  })

  it.each(calls)('$document: $line', async ({ line }) => {
    writeInputs(shell.folder)
    writeDumps(shell.folder, await outputOf('state', 'my.json'))
    const output = await outputOf(...argumentsOf(line).map(fewer))
    expect(shell.problems.filter((problem) => !problem.includes(': '))).toEqual([])
    // `--check` prints only errors, and there are none.
    expect(output === '').toBe(line.includes('--check'))
  })

  it.skipIf(process.platform === 'win32')('adds up the shards of a search', async () => {
    writeInputs(shell.folder)
    const search = ['sweep', 'my.json', '--seeds', '1..5', '--find', 'not lost(ACKNOWLEDGE)']
    for (const shard of [1, 2]) shell.file(`hits-${shard}.jsonl`, await outputOf(...search, '--shard', `${shard}/2`))
    const sums = DOCUMENTED.filter(({ line }) => SUM.test(line))
    expect(sums.map(({ line }) => execSync(line, { cwd: shell.folder, encoding: 'utf8' }))).toEqual([
      '{"runs":5,"hits":5}\n',
    ])
  })
})
