/** Creates the sentences that describe the effects of a fault. */
import { translatedRefusal } from '#content/locales/refusalText.ts'
import type { AFTER_TEXTS } from '#content/locales/features/aftermath.ts'
import type { Params, Words } from '#content/locales/words.ts'
import type { Aftermath } from '#derive/narration/aftermath.ts'
import { agentName, componentName, frameworkName, shortTask } from '../../../widgets/names.ts'

type Texts = (typeof AFTER_TEXTS)[Words['lang']]
type TextKey = keyof Texts

const DAY_MS = 86_400_000

export interface AftermathText {
  readonly head: string
  readonly facts: readonly string[]
  /** Text for the next action, with the button's name in square brackets. */
  readonly next: string
  /** Shorter text, shown after a newer step. */
  readonly still: string
}

/** The two ends of a link; empty if the action has none. */
function endsOf(action: Readonly<Record<string, unknown>>): readonly string[] {
  const { from, to, between } = action
  if (typeof from === 'string' && typeof to === 'string') return [from, to]
  return Array.isArray(between) ? between.map(String) : []
}

/** Name of the component or task that an action affects. */
function subjectOf(words: Words, { framework, agent, executor, task }: Readonly<Record<string, unknown>>): string {
  if (typeof task === 'string') return shortTask(task)
  if (typeof executor === 'string') return shortTask(executor.replace(/@.*/, ''))
  if (typeof agent === 'string') return agentName(words, agent)
  return typeof framework === 'string' ? frameworkName(framework) : ''
}

/** Placeholder values of the sentences. */
function namesIn(words: Words, texts: Texts, { action }: Aftermath): Params {
  const [a = '', b = ''] = endsOf(action).map((id) => (id === 'master' ? texts.theMaster : componentName(words, id)))
  const { name, byMs } = action as Readonly<Record<string, unknown>>
  return {
    a,
    b,
    name: subjectOf(words, action),
    message: typeof name === 'string' ? name : texts.message,
    span: typeof byMs === 'number' ? words.duration(byMs) : '',
  }
}

function isCut({ fault }: Aftermath): boolean {
  return fault === 'cutLink' || fault === 'cutOneWay'
}

function dueKey(aftermath: Aftermath): TextKey {
  const { fault } = aftermath
  if (isCut(aftermath)) return 'due.cut'
  return fault === 'crashScheduler' || fault === 'crashAgent' ? `due.${fault}` : 'due.relaunch'
}

function nextKey(aftermath: Aftermath): TextKey {
  const { fault, next, reports } = aftermath
  const hasReports = reports.count > 0
  if (!next) return hasReports ? 'watch.reports' : 'watch'
  if (isCut(aftermath)) return hasReports ? 'next.heal.reports' : 'next.cut'
  if (hasReports) return 'next.restart.reports'
  return `next.${fault}` as TextKey
}

export function aftermathText(words: Words, texts: Texts, aftermath: Aftermath, isOnlyAgent: boolean): AftermathText {
  const { fault, impossible, reports, tasks, isGivenUp, dueInMs } = aftermath
  const names = namesIn(words, texts, aftermath)
  const say = (key: TextKey, params: Params = {}): string => words.say(texts[key], { ...names, ...params })
  const counts = texts.counts.split(' ')
  const agents = isOnlyAgent ? texts.theAgent : words.list(reports.agents.map((id) => componentName(words, id)))
  const agent = names['name'] || ([names['a'], names['b']].find((name) => name !== texts.theMaster) ?? '')
  const span =
    dueInMs !== null && dueInMs >= 2 * DAY_MS
      ? say('days', { n: Math.round(dueInMs / DAY_MS) })
      : words.duration(Math.ceil((dueInMs ?? 0) / 1000) * 1000)
  const head =
    impossible === null ? say(`head.${fault}`) : say('impossible', { why: translatedRefusal(words, impossible) })
  return {
    head,
    facts: [
      ...(reports.count > 0
        ? [say('reports', { count: reports.count, n: counts[reports.count] ?? ` ${reports.count} `, agents })]
        : []),
      ...(tasks > 0 && !isGivenUp ? [say('tasks', { count: tasks })] : []),
      ...(isGivenUp && agent !== '' ? [say('isGivenUp', { agent })] : []),
      ...(dueInMs === null ? [] : [say(dueKey(aftermath), { span, agent })]),
    ],
    next: say(nextKey(aftermath)),
    still: say('still', { head }),
  }
}
