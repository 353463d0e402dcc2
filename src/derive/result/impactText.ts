/** Words an impact as a headline, as the sentence below it, and as the line of another app. */
import { greatest, least } from 'd3'
import { serviceAt, serviceOutagesOf, type Shortfall } from '../history/service.ts'
import { stepAt, stepsUntil } from '../history/steps.ts'
import type { ServiceStep, Span } from '../history/types.ts'
import type { Phrases } from '../overview/phrases.ts'
import type { TraceMoment } from '../trace/moment.ts'
import type { Impact } from './impacts.ts'

/** From this length on, a headline gives whole seconds. */
const WHOLE_SECONDS_MS = 10_000
const JUST_NOW_MS = 100

function roundedTime(phrases: Phrases, ms: number): string {
  return phrases.duration(ms < WHOLE_SECONDS_MS ? ms : Math.round(ms / 1000) * 1000)
}

/** The periods that the headline measures: the outages, or else the shortfalls. */
export function gapsOf({ workload, shortfalls, severity }: Impact, now: TraceMoment): readonly Span<ServiceStep>[] {
  if (severity === 'isShort' || severity === 'wasShort') return shortfalls
  const fromMs = shortfalls[0]?.fromMs ?? 0
  return serviceOutagesOf(workload, now).filter((outage) => outage.fromMs >= fromMs)
}

function figuresOf(phrases: Phrases, impact: Impact, now: TraceMoment) {
  const { workload, shortfalls, downMs, shortMs } = impact
  const { instances = 0, expected = 0 } = stepAt(workload.service, now.ordinal) ?? {}
  const worst = least(shortfalls, ({ fewest }) => fewest) as Shortfall
  return {
    name: workload.id,
    down: roundedTime(phrases, downMs),
    short: roundedTime(phrases, shortMs),
    now: { count: instances, expected },
    worst: { count: worst.fewest, expected: worst.expected },
  }
}

export function impactHeadline(phrases: Phrases, impact: Impact, now: TraceMoment): string {
  const { name, down, short } = figuresOf(phrases, impact, now)
  const count = gapsOf(impact, now).length
  switch (impact.severity) {
    case 'isDown':
      return phrases.t('impact.isDown', { name })
    case 'wasDown':
      return phrases.t(count > 1 ? 'impact.wasDownOften' : 'impact.wasDown', { name, time: down, count })
    case 'isShort':
      return phrases.t('impact.isShort', { name })
    case 'wasShort':
      return phrases.t('impact.wasShort', { name, time: short })
  }
}

/** Where the instances run that have come back since the first shortfall. */
function recoveryText(phrases: Phrases, { workload, shortfalls, severity }: Impact, now: TraceMoment): string {
  if (serviceAt(workload, now.ordinal) === 0) return phrases.t('impact.unwanted')
  const fromOrdinal = shortfalls[0]?.step.ordinal ?? 0
  const steps = stepsUntil(workload.service, now.ordinal)
  const serving = new Map<string, string>()
  for (const [index, { ordinal, instances, task }] of steps.entries()) {
    if (!task || ordinal < fromOrdinal) continue
    if (instances > (steps[index - 1]?.instances ?? 0)) serving.set(task.instance, task.agent)
    else serving.delete(task.instance)
  }
  if (serving.size === 0) return phrases.t('impact.fewerWanted')
  const params = { agents: phrases.agents([...serving.values()]), count: serving.size }
  return phrases.t(severity === 'wasDown' ? 'impact.runsAgain' : 'impact.backInFull', params)
}

export function impactDetail(phrases: Phrases, impact: Impact, now: TraceMoment): string {
  const { workload, severity, isOpen } = impact
  const figures = figuresOf(phrases, impact, now)
  const { gap } = phrases.words
  if (!isOpen) {
    const lowest = severity === 'wasShort' ? phrases.t('impact.lowest', figures.worst) + gap : ''
    return lowest + recoveryText(phrases, impact, now)
  }
  const gaps = gapsOf(impact, now)
  const last = greatest(gaps, ({ fromMs }) => fromMs)
  const lastMs = (last?.toMs ?? 0) - (last?.fromMs ?? 0)
  let text = phrases.t(lastMs < JUST_NOW_MS ? 'impact.downJustNow' : 'impact.downSince', {
    time: roundedTime(phrases, lastMs),
  })
  if (gaps.length > 1) text = phrases.t('impact.downAgain', { count: gaps.length, time: figures.down })
  if (severity !== 'isDown')
    text = phrases.t(severity === 'wasDown' ? 'impact.backInPart' : 'impact.onlyServe', figures.now)
  const believed = stepAt(workload.counts, now.ordinal)?.serving ?? 0
  return believed > figures.now.count ? text + gap + phrases.t('impact.believed', { count: believed }) : text
}

export function impactLineText(phrases: Phrases, impact: Impact, now: TraceMoment): string {
  const { down, short, now: current, worst } = figuresOf(phrases, impact, now)
  switch (impact.severity) {
    case 'isDown':
      return phrases.t('other.isDown', { time: down })
    case 'wasDown':
      return impact.isOpen
        ? phrases.t('other.wasDownIsShort', { time: down, ...current })
        : phrases.t('other.wasDown', { time: down })
    case 'isShort':
      return phrases.t('other.isShort', current)
    case 'wasShort':
      return phrases.t('other.wasShort', { time: short, ...worst })
  }
}
