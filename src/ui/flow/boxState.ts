/** What a box and its popover both say about a component: its job, its state, and its main action. */
import type { FeatureWords } from '#content/locales/words.ts'
import type { WrongBelief } from '#views/flow/schedulers.ts'
import { historyOf } from '#facts/history/history.ts'
import { stepAt } from '#facts/history/steps.ts'
import type { ComponentStep } from '#facts/history/types.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import { type ActionDraft, type clusterStatusAt, noEffectReason } from '#store/session/possible.ts'
import { wrap } from '../diagram/wrap.ts'
import { textMeasurer, truncate } from '../widgets/textWidth.ts'
import type { Lane } from './lanes.ts'

type ClusterStatus = ReturnType<typeof clusterStatusAt>
export type BoxState = ReturnType<typeof boxStateAt>

function statesOf({ states, down }: ComponentStep) {
  const isNamedDown = down === 'powerOff' || down === 'restarting' || down === 'recovering'
  return states.map((state) => (state === 'down' && isNamedDown ? down : state))
}

/** Restart for whatever is down, and Power off for a host. The popover's menu has the other faults. */
function actionOf({ id, kind }: Lane, status: ClusterStatus): ActionDraft | undefined {
  const drafts: Record<typeof kind, readonly ActionDraft[]> = {
    client: [],
    master: [{ do: 'restartMaster' }],
    scheduler: [{ do: 'restartScheduler', framework: id }],
    agent: [
      { do: 'restartAgent', agent: id },
      { do: 'powerOff', agent: id },
    ],
  }
  return drafts[kind].find((draft) => noEffectReason(draft, status) === null)
}

function purposeOf({ id, kind }: Lane, { scenario }: TraceMoment) {
  if (kind !== 'scheduler') return kind
  const framework = scenario.frameworks.find((one) => one.id === id)?.kind
  return framework === 'marathon' || framework === 'bcs' ? ('apps' as const) : ('jobs' as const)
}

/** Without `status`, there is no action. */
export function boxStateAt(lane: Lane, now: TraceMoment, status: ClusterStatus | null) {
  const step = stepAt(historyOf(now).component(lane.id)?.steps ?? [], now.ordinal)
  const states = step ? statesOf(step) : []
  return {
    purpose: purposeOf(lane, now),
    /** What is true comes before the master's view. */
    states,
    isDown: step?.states.includes('down') ?? false,
    isTrouble: step?.states.some((one) => one === 'down' || one === 'cutOff' || one === 'unreachable') ?? false,
    // A restarting Marathon comes back by itself.
    action: status && states[0] !== 'restarting' ? actionOf(lane, status) : undefined,
  }
}

/** `thinks /db runs on agent-1` */
export function beliefText(words: FeatureWords<'flow'>, { thinks, names, hosts }: WrongBelief): string {
  const params = { name: words.list(names), count: names.length }
  return words.t('thinks.where', {
    belief: words.t(`thinks.${thinks}`, params),
    hosts: new Phrases(words).agentOrCount(hosts),
  })
}

/** A narrower belief leaves out its hosts. */
const MIN_HOST_NAME_PX = 80

/** The lines of the fullest form of a belief that fits its box. Long names and long lists give way to the verb. */
export function fittedBelief(
  words: FeatureWords<'flow'>,
  belief: WrongBelief,
  width: number,
  maxLines: number,
): readonly string[] {
  const { thinks, names, areApps } = belief
  const count = names.length
  const widthOf = textMeasurer('500 12px')
  const shortened = names.map((name) =>
    widthOf(name) <= width ? name : truncate(name.slice(name.lastIndexOf('/') + 1), width - 4),
  )
  const verb = thinks === 'unreachable' && widthOf(words.t('is.unreachable')) > width ? 'noContact' : thinks
  const about = (name: string): string => {
    const params = { name, count }
    return words.t(`thinks.${verb}`, params)
  }
  const choices = [
    ...(width >= MIN_HOST_NAME_PX ? [beliefText(words, { ...belief, names: shortened })] : []),
    about(words.list(shortened)),
    about(words.series(shortened)),
  ]
  const counted = about(words.t(areApps ? 'count.apps' : 'count.jobs', { count }))
  return wrap(choices.find((text) => wrap(text, width, widthOf).length <= maxLines) ?? counted, width, widthOf)
}
