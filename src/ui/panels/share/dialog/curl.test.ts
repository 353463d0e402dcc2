import { execFileSync } from 'node:child_process'
import { describe, expect, it } from 'vitest'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { sharedApps, shellWord, windowsWord } from './curl.ts'

/**
 * The line after cmd.exe has processed it: `^` escapes the next character; unescaped `& | < >` outside of quotes would
 * end the command.
 */
function afterPrompt(line: string): string {
  let isQuoted = false
  let out = ''
  for (let i = 0; i < line.length; i += 1) {
    const sign = line[i] as string
    if (sign === '"') isQuoted = !isQuoted
    if (!isQuoted && '&|<>%'.includes(sign)) throw new Error(`cmd.exe would take ${sign} at ${i}`)
    out += sign === '^' && !isQuoted ? (line[(i += 1)] ?? '') : sign
  }
  return out
}

/**
 * Splits a line into arguments like a program's C runtime: 2n backslashes before a quote become n backslashes, and one
 * more backslash escapes the quote.
 */
function argumentsIn(line: string): string[] {
  const words: string[] = []
  let word: string | null = null
  let isQuoted = false
  for (const [piece] of line.matchAll(/\\*"|\\+|\s|[^\\"\s]+/g)) {
    if (/^\s$/.test(piece) && !isQuoted) {
      if (word !== null) words.push(word)
      word = null
    } else if (piece.endsWith('"')) {
      const slashes = piece.length - 1
      word = (word ?? '') + '\\'.repeat(Math.floor(slashes / 2)) + (slashes % 2 === 1 ? '"' : '')
      if (slashes % 2 === 0) isQuoted = !isQuoted
    } else word = (word ?? '') + piece
  }
  return word === null ? words : [...words, word]
}

const APP = { id: '/web', cmd: `echo "it's $HOME" && exit 1`, cpus: 0.5 }
const SCENARIO: ScenarioDocument = {
  version: 1,
  agents: [{ id: 'a' }],
  frameworks: [{ id: 'marathon', kind: 'marathon' }],
  actions: [
    { atMs: 1, do: 'submitApp', framework: 'marathon', app: APP },
    { atMs: 2, do: 'crashAgent', agent: 'a' },
    { atMs: 3, do: 'updateApp', framework: 'marathon', app: { id: '/web', cpus: 1 } },
  ],
}

describe('an app as a command', () => {
  it.skipIf(process.platform === 'win32')('passes the unchanged document to a POSIX shell', () => {
    const [submit] = sharedApps(SCENARIO)
    const words = (submit?.command ?? '').replace(/^curl /, '')
    const said = execFileSync('sh', ['-c', `printf '%s\\0' ${words}`], { encoding: 'utf8' }).split('\0')
    expect(said.slice(0, -2)).toEqual([
      '-X',
      'POST',
      '-H',
      'Content-Type: application/json',
      'http://marathon.mesos:8080/v2/apps',
      '-d',
    ])
    expect(JSON.parse(said.at(-2) ?? '')).toEqual(APP)
  })

  it('uses PUT and the id for an update, and omits other actions', () => {
    expect(sharedApps(SCENARIO).map(({ command }) => command.split(' ')[2])).toEqual(['POST', 'PUT'])
    expect(sharedApps(SCENARIO)[1]?.command).toContain("'http://marathon.mesos:8080/v2/apps/web'")
  })

  it('passes the unchanged document to the Windows prompt', () => {
    const app = { id: '/web', cmd: 'echo "%PATH%" & type a\\b\\ > c | more ^ !x! "\\\\"', env: { A: "it's <b>" } }
    const actions = [{ atMs: 1, do: 'submitApp', framework: 'marathon', app } as const]
    const [submit] = sharedApps({ ...SCENARIO, actions })
    const words = argumentsIn(afterPrompt(submit?.windows ?? ''))
    expect(words.slice(0, 6)).toEqual([
      'curl',
      '-X',
      'POST',
      '-H',
      'Content-Type: application/json',
      'http://marathon.mesos:8080/v2/apps',
    ])
    expect(JSON.parse(words.at(-1) ?? '')).toEqual(app)
    expect(argumentsIn(afterPrompt(windowsWord('a\\')))).toEqual(['a\\'])
  })

  it('forces an update that was forced in the scenario', () => {
    const actions = [{ atMs: 3, do: 'updateApp', framework: 'marathon', app: { id: '/web' }, force: true } as const]
    expect(sharedApps({ ...SCENARIO, actions })[0]?.command).toContain("/v2/apps/web?force=true'")
  })

  it('replaces the whole definition if the update did', () => {
    const actions = [{ atMs: 3, do: 'updateApp', framework: 'marathon', app: { id: '/web' }, replace: true } as const]
    expect(sharedApps({ ...SCENARIO, actions })[0]?.command).toContain("/v2/apps/web?partialUpdate=false'")
  })

  it('sends a pod to /v2/pods, and omits its deletion', () => {
    const body = { id: '/pair', containers: [{ name: 'one' }] }
    const request = { atMs: 1, do: 'request', framework: 'marathon', body }
    const actions = [
      { ...request, method: 'POST', path: '/v2/pods' },
      { ...request, method: 'PUT', path: '/v2/pods/pair', query: { force: 'true' } },
      { ...request, method: 'DELETE', path: '/v2/pods/pair' },
    ]
    const words = sharedApps({ ...SCENARIO, actions }).map(({ windows }) => argumentsIn(afterPrompt(windows)))
    expect(words.map((one) => [one[2], one[5], JSON.parse(one[7])])).toEqual([
      ['POST', 'http://marathon.mesos:8080/v2/pods', body],
      ['PUT', 'http://marathon.mesos:8080/v2/pods/pair?force=true', body],
    ])
  })

  it.skipIf(process.platform === 'win32')('quotes a word that starts and ends with quotes', () => {
    expect(execFileSync('sh', ['-c', `printf %s ${shellWord("'a'")}`], { encoding: 'utf8' })).toBe("'a'")
  })
})
