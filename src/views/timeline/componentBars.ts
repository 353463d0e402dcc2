/** Builds the timeline's bars for the outages of the master, an agent or a scheduler, noticed by the master or not. */
import { stepsToSpans } from '#facts/history/steps.ts'
import type { Component, ComponentState, ComponentStep } from '#facts/history/types.ts'
import { lengthText } from './times.ts'
import type { Bar, BarVariant, ItemText, SeenRun } from './types.ts'

const ACTUAL_OUTAGES: readonly ComponentState[] = ['down', 'cutOff']
const NOTICED_BY_MASTER: readonly ComponentState[] = ['disconnected', 'unreachable', 'removed']

/** A step has all `states` that hold until the next step. With the state 'down', the field `down` gives the reason. */
function variantOf({ kind }: Component, { states, down }: ComponentStep): BarVariant {
  if (states.includes('maintenance') || down === 'shutdown' || down === 'restarting') return 'planned'
  if (states.some((state) => NOTICED_BY_MASTER.includes(state))) return 'outage'
  // Any other state without a real outage, such as a drain, is an operator's doing.
  if (!states.some((state) => ACTUAL_OUTAGES.includes(state))) return 'planned'
  return kind === 'master' ? 'outage' : 'unnoticed'
}

function outageNames({ t, series: joinList }: SeenRun['words'], { states, down }: ComponentStep, variant: BarVariant) {
  const isUnreachable = states.includes('unreachable')
  const names = states
    .filter((state) => !(isUnreachable && state === 'disconnected'))
    .map((state) => t(`trouble.${state === 'down' && (down === 'recovering' || down === 'powerOff') ? down : state}`))
  const what = joinList(names)
  if (variant === 'unnoticed') return { full: t('trouble.unnoticed', { what }), short: t('trouble.short.unnoticed') }
  return { full: what, short: isUnreachable ? t('trouble.short.unreachable') : (names[0] ?? '') }
}

/** `detail` is the tooltip. The bar shows the first of the `labels` that fits. */
function textOf({ words }: SeenRun, step: ComponentStep, variant: BarVariant, durationMs: number): ItemText {
  const { full, short } = outageNames(words, step, variant)
  const time = lengthText(words, durationMs)
  const detail = `${full} · ${time}`
  // Playing pauses where an outage begins, and “down · 0 ms” would read as if it were over.
  return { detail, labels: durationMs < 1000 ? [full, short] : [detail, `${short} · ${time}`, short] }
}

export function componentBars(run: SeenRun, component: Component): readonly Bar[] {
  return stepsToSpans(component.steps, run).flatMap(({ step, fromMs, toMs, open: isOngoing }): Bar[] => {
    if (step.states.length === 0 || (toMs === fromMs && !isOngoing)) return []
    const variant = variantOf(component, step)
    const text = (durationMs: number): ItemText => textOf(run, step, variant, durationMs)
    return [{ variant, fromMs, toMs: isOngoing ? Infinity : toMs, ordinal: step.ordinal, text }]
  })
}
