/**
 * Judges the text of a result by an experiment: the same run without the action, and for a repair without its fault
 * too. An episode of damage that both runs have, level by level, is not the action's.
 */
import { getOrAdd } from '#base/collections.ts'
import { once } from '#base/once.ts'
import { simulate } from '#sim/simulate.ts'
import { max, sum } from 'd3'
import { requestBehind } from '#facts/history/causes.ts'
import { isRollback } from '#facts/history/changes.ts'
import { faultsRepairedBy } from '#facts/history/faults.ts'
import { historyOf } from '#facts/history/history.ts'
import { durationOf, isDown, isShort, type Level, serviceIn } from '#facts/history/service.ts'
import { isApp, stepAt, stepsToSpans, stepsUntil } from '#facts/history/steps.ts'
import { scenarioOf } from '../chapters/overview.fixture.ts'

const SAME_MS = 2000
/** A time of a few seconds is given in tenths, and a start varies by hundredths between runs. */
const PRECISION_MS = 100
const KINDS = { down: isDown, short: isShort, surplus: ({ serving, wanted }: Level) => serving > wanted }
const TIME = String.raw`([\d.]+) (ms|s|min)`
const UNIT_MS = { ms: 1, s: 1000, min: 60_000 }
/** The kind of damage that a text states, and whether it lasts. */
const PATTERNS = (
  [
    [String.raw`^\S+ is (?:still )?down|^down (?:for|again)|^just went down`, 'down', true],
    [String.raw`has only \d|^only \d+ of|; now \d+ of|still missing`, 'short', true],
    [String.raw`has \d+ instances instead of|serving instead of|serving, but should have`, 'surplus', true],
    [String.raw`has lost track|^\d+ unreachable`, 'uncounted', true],
    [String.raw`was down from|(?:was|been) down (?:\d+ times, )?for ${TIME}|down again; ${TIME}`, 'down', false],
    [String.raw`(?:was degraded|fewer instances served) for ${TIME}|For ${TIME}, only`, 'short', false],
    [String.raw`(?:duplicates?|kept running) for ${TIME}|For ${TIME}, \S+ had duplicates`, 'surplus', false],
    [String.raw`^\S+ (?:is running again|has its instances back)(?!.*(?:down|degraded|only))`, 'lost', false],
  ] as const
).map(([source, kind, isOpen]) => ({ pattern: new RegExp(source), kind, isOpen }))

const periodsMs = (text: string): number =>
  sum(text.matchAll(/from ([\d.]+)\ss to ([\d.]+)\ss/g), ([, from, to]) => 1000 * (Number(to) - Number(from)))

/** `causeMs` is the time of another action that the text names; null if it sets the damage apart without naming one. */
function claimsOf({ result }) {
  const texts = [
    { app: result.subject?.id, text: `${result.headline}. ${result.detail}`, blame: result, isHeadline: true },
    ...result.others.flatMap((line) =>
      (line.parts ?? [line]).flatMap((part) =>
        part.text
          .split(/; (?!now|\d[\d.]*\s\w+ in total)/)
          .map((text) => ({ app: line.name, text, blame: part.isInherited ? line : part, isHeadline: false })),
      ),
    ),
  ]
  return texts.flatMap(({ app, text, blame: { cause, isInherited }, isHeadline }) =>
    PATTERNS.flatMap(({ pattern, kind, isOpen }) => {
      const match = app && pattern.exec(text.replaceAll('\u00a0', ' '))
      if (!match) return []
      const [number, unit] = match.slice(1).filter(Boolean)
      const ms = match[0] === 'was down from' ? periodsMs(text) : Number(number ?? 0) * (UNIT_MS[unit] ?? 0)
      const slackMs = unit === 'min' ? 3000 : 500
      return {
        app,
        text,
        kind,
        isOpen,
        ms,
        slackMs,
        isHeadline,
        causeMs: cause?.atMs ?? (isInherited ? null : undefined),
      }
    }),
  )
}

/** By app: how many instances served when, and how many of them the master does not count in the end. */
function damageOf(run) {
  const ofApp = (app) => ({
    // The service of a batch job has no wanted count, so every running task would be a surplus.
    levels: serviceIn([app], 0, run.at, run.ordinal).map((level) =>
      isApp(app) ? level : { ...level, wanted: max(app.counts, ({ wanted }) => wanted) ?? 0 },
    ),
    unreachable: app.tasks
      .flatMap(({ steps }) => stepsToSpans(steps, run))
      .filter(({ step }) => step.discrepancy === 'stillRunning'),
    uncounted: app.tasks.filter(({ steps }) => stepAt(steps, run.ordinal)?.discrepancy === 'stillRunning').length,
  })
  return Object.fromEntries(historyOf(run).workloads.map((app) => [app.id, ofApp(app)]))
}

const levelsOf = (damage, app: string): readonly Level[] => damage[app]?.levels ?? []

function episodesOf(damage, app: string, kind: string) {
  const episodes: Level[][] = []
  const levels = levelsOf(damage, app)
  for (const [k, level] of levels.entries()) {
    if (!KINDS[kind](level)) continue
    if (k > 0 && KINDS[kind](levels[k - 1])) episodes.at(-1).push(level)
    else episodes.push([level])
  }
  return episodes.map((all) => ({
    levels: all,
    fromMs: all[0].fromMs,
    toMs: all.at(-1).toMs,
    isOpen: all.at(-1) === levels.at(-1),
  }))
}

/** The time in which two lists of levels overlap and meet a condition. */
const timeWhen = (ones, others, holds): number =>
  sum(ones, (a) =>
    sum(others, (b) => (holds(a, b) ? Math.max(0, Math.min(a.toMs, b.toMs) - Math.max(a.fromMs, b.fromMs)) : 0)),
  )

const isTwin = (a, b): boolean =>
  a.isOpen === b.isOpen &&
  Math.abs(a.fromMs - b.fromMs) <= SAME_MS &&
  Math.abs(a.toMs - b.toMs) <= SAME_MS &&
  timeWhen(a.levels, b.levels, (x, y) => x.serving !== y.serving) <= SAME_MS

/** By document. The claims and the apps of one result often ask for the same experiment. */
const experiments = new WeakMap<object, Map<string, ReturnType<typeof damageOf>>>()

export function damageWithout({ document, at }, times: readonly number[]) {
  const actions = document.actions.filter(({ atMs }) => !times.includes(atMs))
  const done = getOrAdd(experiments, document, () => new Map())
  return getOrAdd(done, JSON.stringify([at, actions]), () => {
    const scenario = scenarioOf({ ...document, actions, untilMs: at + 1 })
    const { trace } = simulate(scenario)
    return damageOf({ trace, scenario, at, ordinal: trace.ordinalAt(at) })
  })
}

/** For how much longer fewer instances served than in the other run. A loss that is only shifted adds nothing. */
function addedShortfallMs(levels, others): number {
  const isWorse = (a, b) => isShort(a) && a.serving < b.serving
  return timeWhen(levels, others, isWorse) - timeWhen(others, levels, isWorse)
}

/** Whether the other run has the damage that a claim states. `isPartly`: only some of the stated time is the same. */
function sameDamage(damage, other, { app, kind, isOpen, ms, slackMs }, sinceMs: number) {
  const endsAlike = (of) => of(damage[app]) === (other[app] && of(other[app]))
  if (isOpen && !endsAlike(({ levels }) => levels.at(-1).serving)) return null
  if (isOpen && ['surplus', 'uncounted'].includes(kind) && !endsAlike(({ uncounted }) => uncounted)) return null
  if (kind === 'uncounted') return { isPartly: false }
  const [actual, without] = [damage, other].map((one) => episodesOf(one, app, kind === 'lost' ? 'short' : kind))
  const own = actual.filter((one) => !without.some((twin) => isTwin(one, twin)))
  if (isOpen) return actual.at(-1)?.isOpen && !own.includes(actual.at(-1)) ? { isPartly: false } : null
  if (own.length === actual.length) return null
  if (kind === 'lost') return own.length === 0 && actual.at(-1).toMs > sinceMs ? { isPartly: false } : null
  // Twins may differ by `SAME_MS`, so they cannot decide about a briefer shortfall.
  if (kind === 'short' && ms <= SAME_MS) {
    const addedMs = addedShortfallMs(levelsOf(damage, app), levelsOf(other, app))
    if (addedMs > 0 && addedMs >= ms - PRECISION_MS) return null
  }
  const ownMs = durationOf(own)
  return own.length === 0 || ms > ownMs + slackMs + SAME_MS ? { isPartly: own.length > 0 } : null
}

/** Whether a single action decides an app's service: without it, the app has no damage, and no other makes a difference. */
function hasSingleCause(pause, damage, app: string, experiment): boolean {
  const times = new Set(pause.document.actions.map(({ atMs }) => atMs))
  // Each experiment is a new run, so they end as soon as the answer is known.
  const deciding = times
    .values()
    .map((atMs) => levelsOf(experiment(pause, [atMs]), app))
    .filter(
      (levels) =>
        timeWhen(levels, levelsOf(damage, app), (a, b) => a.serving !== b.serving || a.wanted !== b.wanted) > SAME_MS,
    )
  const first = deciding.next().value
  if (!first || first.some((level) => isShort(level) || KINDS.surplus(level))) return false
  return deciding.next().done
}

/** The time of the previous action, if it updated the app and the last action has rolled that back. */
function undoneUpdateMs(pause, app: string): number | undefined {
  const { versions } = historyOf(pause).workloads.find(({ id }) => id === app)
  const [rollback, update] = stepsUntil(versions, pause.ordinal).toReversed()
  const [last, previous] = pause.document.actions.toReversed()
  const isMadeBy = (version, action) => requestBehind(pause, version).some(({ atMs }) => atMs === action.atMs)
  return isRollback(rollback) && isMadeBy(rollback, last) && isMadeBy(update, previous) ? previous.atMs : undefined
}

/** Whether a named action does the damage by itself: without the later actions, which could stand in for it. */
function actsAlone(pause, damage, { app, kind, causeMs }, experiment): boolean {
  const later = pause.document.actions.flatMap(({ atMs }) => (atMs > causeMs ? atMs : []))
  const [withIt, withoutIt] = [experiment(pause, later), experiment(pause, [causeMs, ...later])]
  if (kind === 'uncounted') return withIt[app]?.uncounted > 0 && !withoutIt[app]?.uncounted
  const has = KINDS[kind === 'lost' ? 'short' : kind]
  const sharedMs = (other) => timeWhen(levelsOf(damage, app), levelsOf(other, app), (a, b) => has(a) && has(b))
  return sharedMs(withIt) - sharedMs(withoutIt) > sharedMs(damage) / 2
}

/** `pause` is the result of the last action of its `document`. */
export function judge(pause, experiment = damageWithout) {
  const { document, ordinal } = pause
  const actionMs = document.actions.at(-1).atMs
  const done = stepsUntil(historyOf(pause).actions, ordinal)
  const faults = done.flatMap((one) => (one.atMs === actionMs && faultsRepairedBy(pause, one)) || [])
  const ownTimes = new Set([actionMs, ...faults.map(({ atMs }) => atMs)])
  const [damage, other] = [damageOf(pause), once(() => experiment(pause, [...ownTimes]))]
  const claims = pause.result ? claimsOf(pause) : []
  const isOwn = ({ causeMs }) => causeMs === undefined || ownTimes.has(causeMs)

  const blamed = claims.filter(isOwn).flatMap((claim) => {
    const same = sameDamage(damage, other(), claim, actionMs)
    if (!same) return []
    // Like any repair, a rollback reports what its fault has cost.
    const updateMs = claim.isOpen ? undefined : undoneUpdateMs(pause, claim.app)
    const isOfUpdate =
      updateMs !== undefined && !sameDamage(damage, experiment(pause, [updateMs, actionMs]), claim, actionMs)
    return isOfUpdate ? [] : { ...claim, ...same }
  })
  const named = claims.filter((claim) => !isOwn(claim))
  const misnamed = named.filter(
    (claim) =>
      claim.causeMs !== null &&
      sameDamage(damage, experiment(pause, [claim.causeMs]), claim, claim.causeMs) &&
      !actsAlone(pause, damage, claim, experiment),
  )

  const ENOUGH = { down: ['down'], short: ['down', 'short', 'lost'], surplus: ['surplus', 'uncounted'] }
  const omitted = Object.keys(damage).flatMap((app) =>
    Object.keys(KINDS).flatMap((kind) => {
      if (claims.some((claim) => claim.app === app && isOwn(claim) && ENOUGH[kind].includes(claim.kind))) return []
      const isWorse = (a, b) =>
        kind === 'surplus' ? a.serving - a.wanted > Math.max(0, b.serving - b.wanted) : a.serving < b.serving
      // The extra instances of a rolling upgrade are intended, and no duplicates.
      const isDamage = (levels) => kind !== 'surplus' || timeWhen(levels, damage[app].unreachable, () => true) > 0
      const worse = episodesOf(damage, app, kind).filter(
        ({ levels, toMs }) =>
          isDamage(levels) &&
          toMs > Math.min(...ownTimes) &&
          timeWhen(levels, levelsOf(other(), app), isWorse) > SAME_MS,
      )
      if (worse.length === 0) return []
      const isNamed = named.some((claim) => claim.app === app && ENOUGH[kind].includes(claim.kind))
      const isEarlier = worse.every(({ toMs }) => toMs <= actionMs)
      return { app, kind, isNamed, isEarlier, spans: worse.map(({ fromMs, toMs }) => [fromMs, toMs]) }
    }),
  )
  const { affected, measure, phases } = pause.result ?? {}
  const lacksBar = affected && durationOf(measure.periods) > SAME_MS && phases.length === 0
  const vague = [
    ...named.flatMap(({ app, causeMs }) => (causeMs === null ? app : [])),
    ...(lacksBar ? [affected.id] : []),
  ]
  const unexplained = [...new Set(vague)].filter((app) => hasSingleCause(pause, damage, app, experiment))
  return { claims, blamed, named, misnamed, omitted, unexplained }
}

/** What must not depend on the order of submissions. Which app is the slowest may, and so may all times. */
export function verdictOf({ result }): string {
  if (!result) return 'no result'
  const named = [result.subject?.id ?? result.owner?.app ?? [], ...result.others.map(({ name }) => name)].flat()
  const troubled = result.others.filter(({ isTrouble }) => isTrouble).map(({ name }) => name)
  const headline = result.headline.replace(/(?: after (?:waiting|\d)|; \d+ of \d+ instances waited).*/, '')
  return [result.after, headline, named.toSorted(), troubled.toSorted()].join(' | ')
}
