/** Words an impact as a headline, as the sentence below it, and as the line of another app. */
import { beliefAt } from '#facts/history/belief.ts'
import { serviceAt } from '#facts/history/service.ts'
import { stepAt, stepsUntil } from '#facts/history/steps.ts'
import type { Task, Workload } from '#facts/history/types.ts'
import { nonEmptyTexts, type OptionalTexts, type Phrases, roundedTime } from '../text/phrases.ts'
import { beliefSentence } from '../text/beliefText.ts'
import { serviceSentence } from '../text/serviceText.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { causeLabel } from './change.ts'
import type { Context } from './context.ts'
import type { Impact } from './impacts.ts'

const JUST_NOW_MS = 100

export const joinSentences = ({ words }: Phrases, sentences: OptionalTexts): string =>
  nonEmptyTexts(sentences).join(words.gap)

const outagesOf = ({ periods }: Impact) => periods.filter(({ serving }) => serving === 0)

function figuresOf(phrases: Phrases, impact: Impact, now: TraceMoment) {
  const { workload, downMs, shortMs, lowest, fewestMs } = impact
  const { instances = 0, wanted = 0 } = stepAt(workload.service, now.ordinal) ?? {}
  return {
    name: phrases.nameOf(workload),
    down: { count: lowest.serving === 0 ? lowest.times : 0, time: roundedTime(phrases, downMs) },
    current: { count: instances, expected: wanted },
    worst: {
      count: lowest.serving,
      expected: lowest.wanted,
      time: roundedTime(phrases, fewestMs),
      short: roundedTime(phrases, shortMs),
    },
  }
}

export function impactHeadline(phrases: Phrases, impact: Impact, now: TraceMoment): string {
  const { name, down, current } = figuresOf(phrases, impact, now)
  switch (impact.severity) {
    case 'isDown':
      return phrases.t(impact.isInherited ? 'impact.isStillDown' : 'impact.isDown', { name })
    case 'isShort':
      return phrases.t(impact.isInherited ? 'impact.isStillShort' : 'impact.isShort', { name, ...current })
    case 'wasDown':
      return phrases.t(down.count > 1 ? 'impact.wasDownOften' : 'impact.wasDown', { name, ...down })
    case 'wasShort':
      return phrases.t('impact.stayedUp', { name })
  }
}

/** Where the instances run that have come back in the period. */
function recoveryText(
  phrases: Phrases,
  { workload, fromMs, severity }: Impact,
  now: TraceMoment,
  isRepaired: boolean,
): string {
  if (serviceAt(workload, now.ordinal) === 0) return phrases.t('impact.unwanted')
  const steps = stepsUntil(workload.service, now.ordinal)
  const serving = new Map<string, Task>()
  for (const [index, { atMs, instances, task }] of steps.entries()) {
    const before = steps[index - 1]
    if (!task || !before || atMs < fromMs) continue
    if (instances < before.instances) serving.delete(task.instance)
    else if (severity === 'wasDown' || before.instances < before.expected) serving.set(task.instance, task)
  }
  if (serving.size === 0) return ''
  const tasks = [...serving.values()]
  // An unhealthy task can recover, and BCS can restart a process in place.
  const areNew = tasks.every((task) => (task.steps[0]?.atMs ?? 0) >= fromMs)
  const params = { agents: phrases.agents(tasks.map(({ agent }) => agent)), count: serving.size }
  if (severity !== 'wasDown') return phrases.t(areNew ? 'impact.replaced' : 'impact.backInFull', params)
  return phrases.t(isRepaired ? 'impact.runsOn' : 'impact.runsAgain', params)
}

/** What an impact that is over has cost. Each count has its own duration. */
export function costText(phrases: Phrases, impact: Impact, now: TraceMoment): string {
  const { down, worst } = figuresOf(phrases, impact, now)
  if (down.count > 1) return serviceSentence(phrases, impact.workload, outagesOf(impact))
  if (impact.downMs > 0) return phrases.t('cost.down', down)
  return phrases.t(worst.time === worst.short ? 'cost.served' : 'cost.short', worst)
}

function outageText(phrases: Phrases, impact: Impact, now: TraceMoment): string {
  const { down } = figuresOf(phrases, impact, now)
  if (down.count > 1) return costText(phrases, impact, now)
  return phrases.t(impact.downMs < JUST_NOW_MS ? 'impact.downJustNow' : 'impact.downSince', down)
}

/** Who counts another number of instances than really serve. Empty if nobody does. */
export function beliefNote({ words }: Phrases, workload: Workload, now: TraceMoment): string {
  const belief = beliefAt(now, workload)
  return belief ? beliefSentence(words, belief) : ''
}

export function impactDetail(context: Context, impact: Impact, isRepaired: boolean): string {
  const { phrases, now } = context
  const { workload, severity, isOpen, downMs } = impact
  const { current, down, worst } = figuresOf(phrases, impact, now)
  if (!isOpen) {
    const isInHeadline = severity === 'wasDown' && !isRepaired
    return joinSentences(phrases, [
      !isInHeadline && costText(phrases, impact, now),
      current.count < current.expected
        ? phrases.t('impact.stillWaits', current)
        : recoveryText(phrases, impact, now, isRepaired),
    ])
  }
  const worse = impact.periods.filter(({ serving }) => serving < current.count)
  const cause = impact.cause && causeLabel(context, impact.cause, 'since')
  const through =
    cause &&
    phrases.t(severity === 'isDown' ? 'impact.downThrough' : 'impact.shortThrough', { ...worst, ...down, cause })
  return joinSentences(phrases, [
    through || (severity === 'isDown' && outageText(phrases, impact, now)),
    severity !== 'isDown' && (downMs > 0 ? costText(phrases, impact, now) : serviceSentence(phrases, workload, worse)),
    beliefNote(phrases, workload, now),
  ])
}

export function impactLineText(phrases: Phrases, impact: Impact, now: TraceMoment): string {
  const { down, current, worst } = figuresOf(phrases, impact, now)
  switch (impact.severity) {
    case 'isDown':
      if (down.count > 1) return phrases.t('other.isDownAgain', down)
      return phrases.t(impact.downMs < JUST_NOW_MS ? 'other.downJustNow' : 'other.isDown', down)
    case 'isShort':
      return phrases.t(impact.downMs > 0 ? 'other.wasDownIsShort' : 'other.isShort', { ...down, ...current })
    case 'wasDown':
      return phrases.t('other.wasDown', down)
    case 'wasShort':
      return phrases.t('other.wasShort', worst)
  }
}
