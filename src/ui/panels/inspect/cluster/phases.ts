/** Layout of a task's launch as a waterfall: one row for each phase, on a common time scale. */
import type { Launch } from '#narration/cluster/launch.ts'
import { greatest, max, scaleLinear } from 'd3'
import { textWidth } from '../../../widgets/textWidth.ts'
import type { SceneLayoutContext } from './model.ts'
import { type Box, type Label, type Scene, stackVertically } from './scene.ts'

const ROW_HEIGHT = 14
const ROW_GAP = 5
const TIME_WIDTH = 52

/** Durations of at least this are rounded to tenths of a second, as elsewhere on the page. */
const TENTH_MS = 100

export function phaseTime({ duration, number, t }: SceneLayoutContext['words'], ms: number): string {
  if (ms < TENTH_MS) return duration(ms)
  return ms < 1000 ? t('unit.s', { n: number(ms / 1000, 1) }) : duration(Math.round(ms / TENTH_MS) * TENTH_MS)
}

/** `isProcess`: whether the task is a BCS process, which runs without a container. */
export function phasesScene({ id, phases, owner }: Launch, context: SceneLayoutContext, isProcess: boolean): Scene {
  const { words, color, width } = context
  const names = phases.map(({ kind }) => words.t(`phase.${kind === 'starting' && isProcess ? 'process' : kind}`))
  const [from, to] = [phases[0]?.fromMs ?? 0, phases.at(-1)?.toMs ?? 0]
  const nameColumnWidth = (max(names, textWidth) ?? 0) + 8
  const x = scaleLinear([from, Math.max(to, from + 1)], [nameColumnWidth, width - TIME_WIDTH])
  const longest = greatest(phases, ({ fromMs, toMs }) => toMs - fromMs)
  const rows = phases.map((phase, index): Scene => {
    const { kind, fromMs, toMs } = phase
    const key = `${id} ${index}`
    const name = names[index] ?? ''
    const time = phaseTime(words, toMs - fromMs)
    const rect = { x: x(fromMs), y: 0, width: Math.max(2, x(toMs) - x(fromMs)), height: ROW_HEIGHT }
    const fill = color(kind === 'offer' || kind === 'backoff' ? null : owner) // Waits get the neutral colour.
    const bar: Box = { key, ...rect, variant: 'solid', color: fill, ariaLabel: name + words.colon + time }
    const tone = phase === longest ? 'strong' : undefined
    const nameLabel: Label = { key, x: 0, y: ROW_HEIGHT / 2, text: name, tone }
    const timeLabel: Label = { ...nameLabel, key: `${key} time`, x: width, text: time, anchor: 'end' }
    return { height: ROW_HEIGHT, boxes: [bar], labels: [nameLabel, timeLabel] }
  })
  return stackVertically(rows, ROW_GAP)
}
