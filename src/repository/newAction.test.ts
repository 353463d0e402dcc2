/** Names each place that lacks a new action, where the compiler cannot (docs/extending.md). */
import { readdirSync, readFileSync } from 'node:fs'
import { range } from 'd3'
import { describe, expect, it } from 'vitest'
import { makeRng } from '#base/rng.ts'
import { TEXTS } from '#content/locales/allLanguages.ts'
import { ACTION_NAMES, ACTIONS, type ActionName } from '#model/actions/actions.ts'
import { killsHost, takesDown } from '#model/actions/traits.ts'
import { randomCluster } from '#verification/fuzz/cluster.ts'
import { isRare } from '#verification/fuzz/coverage.ts'
import { MAX_SEQUENCES } from '#verification/fuzz/fuzz.ts'
import { randomTimeline } from '#verification/fuzz/sequences.ts'

const SRC = new URL('../', import.meta.url)
const read = (file: string): string => readFileSync(new URL(file, SRC), 'utf8')
const filesIn = (folder: string, pattern: RegExp): string[] =>
  readdirSync(new URL(folder, SRC)).flatMap((name) => (pattern.test(name) ? `${folder}/${name}` : []))
const isNamedIn = (source: string, name: string): boolean => source.includes(`'${name}'`)

const MENUS = ['model/actions/menuSections.ts', ...filesIn('ui/acting', /Menus?\.ts$/)].map(read).join('\n')
/** These are repairs, or have a form or a button of their own, or only an entry in the dialog of all actions. */
const WITHOUT_MENU: readonly ActionName[] = [
  'submitApp',
  'submitGroup',
  'scaleApp',
  'request',
  'call',
  'submitTasks',
  'submitProcess',
  'stopProcess',
  'reloadProcess',
  'restartProcess',
  'repairLaunches',
  'setHealth',
  'answerOffer',
  'scheduleMaintenance',
  'cancelMaintenance',
  'startMaintenance',
  'stopMaintenance',
  'reserve',
  'unreserve',
  'setWeight',
  'setQuota',
  'closeConnection',
  'setLatency',
  'loseMessage',
  'deliverAt',
]

const ENDS = read('verification/truth/ends.fixture.ts')
/** These end no task, or only with a status that `ends.fixture.ts` accepts without asking for the action. */
const NO_CAUSE_OF_AN_END: readonly ActionName[] = [
  'finishTask',
  'failTask',
  'failLaunches',
  'setHealth',
  'crashExecutor',
  'crashDaemon',
  'duplicateNext',
  'delayNext',
  'deliverAt',
]

const FIXTURES = filesIn('verification/truth', /\.fixture\.ts$/)
const HOST_FIXTURES = FIXTURES.filter((file) => /(?:do === |isAbout\()'powerOff'/.test(read(file)))

const RUNS = 1000
/** The actions that each of the random clusters plans. That needs no simulation. */
const PLANS = range(1, RUNS + 1).map((seed) => {
  const rng = makeRng(seed, 'fuzz')
  return new Set(randomTimeline(rng, randomCluster(rng, seed), MAX_SEQUENCES).map(({ name }) => name))
})

/** One line for each place that lacks the action. */
function gapsOf(name: ActionName): string[] {
  const gaps: string[] = []
  if (!isNamedIn(MENUS, name) && !WITHOUT_MENU.includes(name))
    gaps.push('no menu has it: add it to model/actions/menuSections.ts, or to WITHOUT_MENU in this test')
  // Only outside programs cause a `call`.
  if (name !== 'call' && isRare(PLANS.filter((plan) => plan.has(name)).length, RUNS))
    gaps.push('under 1% of the random clusters have it: add it to a sequence in verification/fuzz/sequences.ts')
  if (takesDown({ do: name }) && !isNamedIn(ENDS, name) && !NO_CAUSE_OF_AN_END.includes(name))
    gaps.push('it explains no end of a task: add it to verification/truth/ends.fixture.ts, or to NO_CAUSE_OF_AN_END')
  if (killsHost({ do: name }))
    for (const file of HOST_FIXTURES)
      if (!isNamedIn(read(file), name)) gaps.push(`it kills a host: add it beside powerOff in ${file}`)
  for (const [lang, { operate }] of Object.entries(TEXTS))
    for (const key of Object.keys(ACTIONS[name].keys))
      if (!operate[`key.${key}`])
        gaps.push(`a field has no label: add key.${key} to content/locales/${lang}/operate.ts`)
  return gaps
}

describe('an action', () => {
  it.each(ACTION_NAMES)('is in a menu, the fuzzer and the tests of truth, and its fields have labels: %s', (name) => {
    expect(gapsOf(name)).toEqual([])
  })

  it('is listed as an exception only where it is one', () => {
    expect(WITHOUT_MENU.filter((name) => !ACTION_NAMES.includes(name) || isNamedIn(MENUS, name))).toEqual([])
    expect(NO_CAUSE_OF_AN_END.filter((name) => !takesDown({ do: name }) || isNamedIn(ENDS, name))).toEqual([])
    expect(HOST_FIXTURES).not.toEqual([])
  })
})
