import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { applyPatch } from '#model/patch.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { aScenarioDocument } from '#model/scenario/scenario.fixture.ts'
import { translatedError } from './errorText.ts'
import { makeWords } from './words.ts'
import { zh } from './zh/index.ts'

/** Wrong values of every kind, including texts that are nearly valid, to replace valid ones. */
const WRONG: fc.Arbitrary<unknown> = fc.constantFrom<unknown[]>(
  null,
  true,
  -1,
  1.5,
  1e15,
  '',
  'x',
  'a b',
  '@',
  'a//b',
  '-a/..',
  '*',
  'x@nowhere',
  'driver:nobody',
  'foo:bar',
  'cpus',
  'cpus:x',
  'cpus:1;cpus:9999999999999',
  'ports:[9-1]',
  'ports:[1-5,2-3]',
  'ports:[a]',
  '0/1secs',
  [],
  [1],
  [5, 1],
  ['a', 'a'],
  ['master', 'master'],
  {},
  { nothing: 1 },
)

type Path = readonly (string | number)[]

function placesOf(value: unknown, path: Path = []): readonly Path[] {
  if (typeof value !== 'object' || value === null) return [path]
  return [path, ...Object.entries(value).flatMap(([key, part]) => placesOf(part, [...path, key]))]
}

function damaged(value: unknown, [key, ...rest]: Path, wrong: unknown): unknown {
  if (key === undefined) return wrong
  const copy = Array.isArray(value) ? [...value] : { ...(value as object) }
  const parts = copy as Record<string | number, unknown>
  parts[key] = damaged(parts[key], rest, wrong)
  return copy
}

function issuesOf(document: unknown) {
  const read = parseScenario(document)
  return read.ok ? [] : read.error
}

const words = makeWords('zh', zh)
const inChinese = (document: unknown): string[] => issuesOf(document).map((issue) => translatedError(words, issue))
const scenario = (keys: object) => ({ version: 1, agents: [], frameworks: [], ...keys })
const agent = (keys: object) => scenario({ agents: [{ id: 'a', ...keys }] })

describe("a parser's error", () => {
  it('has a code, and is Chinese, for every damaged scenario', { tags: 'long' }, async () => {
    let count = 0
    await fc.assert(
      fc.property(aScenarioDocument, fc.nat(), WRONG, (document, nth, wrong) => {
        const places = placesOf(document)
        for (const issue of issuesOf(damaged(document, places[nth % places.length] as Path, wrong))) {
          count += 1
          expect(issue.cause, issue.message).toBeDefined()
          expect(translatedError(words, issue)).toMatch(/\p{Script=Han}/u)
        }
      }),
      { numRuns: 200, seed: 4 },
    )
    expect(count).toBeGreaterThan(100)
  })

  it.each(['', '{', '[1', '{"a" 1}', '{"a":}', '["x', '{1:2}', '[1,]', '[1 2]', 'nul', '"\u0001"'])(
    'is Chinese for the text %j, which is not JSON',
    (text) => {
      expect(inChinese(text)).toEqual([expect.stringMatching(/^第 1 行第 \d+ 列[^a-z]*("[a-z]"|"\\u0001")?$/)])
    },
  )

  it.each([
    [scenario({ seed: 'x' }), '应为 0 到 4294967295 的整数，实际是 "x"'],
    [scenario({ agent: [] }), '此处没有这个键；你是不是想写“agents”？'],
    [scenario({ master: [] }), '应为对象，实际是列表'],
    [agent({ resources: 'cpus(-x):1' }), 'cpus(-x)：角色的任何一级都不能以“-”开头'],
    [agent({ resources: 'ports:[9-1]' }), 'ports：区间 9-1 的起点大于终点'],
    [agent({ id: '' }), '标识不能为空'],
  ])('%j is translated with its parts', (document, chinese) => {
    expect(inChinese(document)).toEqual([chinese])
  })

  it("does not translate or fill in the user's text", () => {
    expect(inChinese(scenario({ seed: 'a list {what}' }))[0]).toContain('"a list {what}"')
    expect(issuesOf(scenario({ seed: '{what}' }))[0].message).toContain('found "{what}"')
  })

  it('of a patch is translated', () => {
    const { error } = applyPatch({}, [{ op: 'remove', path: '/x' }])
    expect([error.message, translatedError(words, error)]).toEqual(['there is nothing at "x"', '“x”处没有值'])
  })

  it('is only its path and English message in JSON', () => {
    expect(JSON.stringify(issuesOf({ version: 1, agents: [] }))).toBe(
      '[{"path":"/frameworks","message":"this key is missing"}]',
    )
  })

  it('keeps its message if it has no code', () => {
    expect(translatedError(words, { message: 'error.expected.jsnumber' })).toBe('error.expected.jsnumber')
  })
})
