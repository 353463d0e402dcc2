// @module-tag long
import { makeRng, nextInt } from '#base/rng.ts'
import { resultAt } from '#narration/result/result.ts'
import { notesOf } from '#features/whatIf/narration/circumstances.ts'
import { outcomeAt } from '#features/whatIf/narration/outcome.ts'
import { suggestedSetting } from '#features/whatIf/narration/suggestion.ts'
import { watchRow } from '#features/whatIf/store/watch.ts'
import { SETTING_IDS } from '#model/settings/ids.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { expect, it } from 'vitest'
import { atResult, CASES } from './cases.fixture.ts'
import { conclusionText } from './conclusion.ts'
import { columnsOf } from './figures.ts'
import { branchNameOf, noteText, valueText } from './wording.ts'
import { HAS_DEFAULT_SEEDS, seeds } from '#verification/truth/seeds.fixture.ts'

const words = WORDS.with('whatIf')
/** The stored rows are those of each case's own seed. Other seeds are checked without them. */
const OTHER_SEEDS = HAS_DEFAULT_SEEDS ? [] : seeds(1)

function watchValue({ app, plan, watch }, value) {
  void watchRow(app, plan, value, branchNameOf(words, plan, value))
  return watch()
}

async function expectOwnRowToMatchResult(user) {
  const { plan, rowOf } = user
  const now = plan.event.end
  const result = resultAt(now, WORDS)
  const { id } = plan.target.workload

  const own = await rowOf(plan.place.value, Math.floor(now.at))
  const affected = [result, ...result.others].find((line) => line.affected?.id === id)?.affected
  expect(plan.fromMs).toBe(result.period.fromMs)
  expect(own.service.downMs).toBe(affected?.downMs ?? 0)
  expect(own.service).toEqual(outcomeAt(now, user.branch().document, plan).service)
  for (const { owner, tasks } of result.splits.at(-1)?.parts ?? [])
    expect(own.placement.teams).toContainEqual(expect.objectContaining({ framework: owner.framework, tasks }))
}

function expectRowToMatchBranch(user, row) {
  const { plan } = user
  const { trace, scenario, document } = user.branch()
  expect(outcomeAt({ trace, scenario, at: plan.toMs, ordinal: trace.ordinalAt(plan.toMs) }, document, plan)).toEqual(
    row,
  )
}

it(
  'has the stored rows for every setting, which agree with the result and with a watched branch',
  { timeout: 300_000 },
  async () => {
    const [lines, settings] = [[], new Set()]
    for (const one of CASES) {
      const user = await atResult(one)
      const { plan, now, result } = user
      const { setting, values, place } = plan
      const rows = await Promise.all(values.map((value) => user.rowOf(value)))
      const own = rows[values.indexOf(place.value)]
      const suggested = suggestedSetting(now, plan.document, result)
      lines.push(
        `# ${one.id} (suggests ${suggested}): ${place.key}, ${plan.target.workload.id}, ${plan.fromMs} to ${plan.toMs} ms`,
      )
      for (const [index, row] of rows.entries()) {
        const cells = columnsOf(words, plan, rows).map(({ head, cellOf }) =>
          [`${head}:`, cellOf(row).text, cellOf(row).detail].join(' ').trim(),
        )
        const notes = notesOf(row.circumstances, own.circumstances).map((note) => noteText(words, plan, note))
        const value = valueText(words, setting, values[index]) + (row === own ? ' (this run)' : '')
        lines.push([value, ...cells, ...notes, ...(row.isUnderWay ? ['under way'] : [])].join(' | '))
      }
      for (const value of values)
        lines.push(`> ${conclusionText(words, plan, value, (of) => rows[values.indexOf(of)])}`)
      await expectOwnRowToMatchResult(user)
      user.app.store.setState({ speed: 1 })
      const watched = values.filter((value) => value !== place.value)[1]
      const watchedMs = await watchValue(user, watched)
      expectRowToMatchBranch(user, rows[values.indexOf(watched)])
      expect.soft(watchedMs, one.id).toBeLessThanOrEqual(20_000)
      expect.soft(user.moment().result, one.id).not.toBeNull()
      lines.push(`Watch "${user.branch().name}" pauses at ${Math.round(user.at() / 1000)} s`, '')
      settings.add(setting)
      user.leave()
    }
    await expect(lines.join('\n')).toMatchFileSnapshot('__golden__/rows.txt')
    expect(settings).toEqual(new Set(SETTING_IDS))
  },
)

for (const seed of OTHER_SEEDS)
  it.each(CASES)(`the rows of $id agree with the result and with the watched branch: seed ${seed}`, async (one) => {
    const user = await atResult(one, seed)
    await expectOwnRowToMatchResult(user)
    const { stops } = user.plan
    const value = stops[nextInt(makeRng(seed, one.id), 0, stops.length - 1)]
    const row = await user.rowOf(value)
    await watchValue(user, value)
    expectRowToMatchBranch(user, row)
  })
