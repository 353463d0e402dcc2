/** Heat map over time: a row for each agent and a column for each interval, coloured by the used cpus. */
import { ALLOCATION_TEXTS } from '#content/locales/features/allocation.ts'
import { heatOf, type Heat } from '#derive/panels/heat.ts'
import { currentBranch } from '#store/session/session.ts'
import { scaleLinear } from 'd3'
import { type MouseEvent, type ReactNode, useEffect, useRef } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import styles from './allocation.module.css'

const MAX_AGENTS = 200
const MAX_COLUMNS = 120
const STOPS = ['--heat-0', '--heat-1', '--heat-2', '--heat-3', '--heat-4'] as const
/** Height of the map, and upper limit for the height of a row. */
const HEIGHT_PX = 160
const ROW_PX = 8

/** Number of colours between no use and full use. */
const SHADES = 256
/** Approximate number of time labels below the map. */
const TIMES = 5

type Rgb = readonly number[]

/** RGB colours from no use to full use. The canvas converts CSS colours, including system colours, to numbers. */
function shadesOf(context: CanvasRenderingContext2D): readonly Rgb[] {
  const style = getComputedStyle(context.canvas)
  const stops = STOPS.map((name) => {
    context.fillStyle = style.getPropertyValue(name).trim()
    return String(context.fillStyle)
  })
  const colour = scaleLinear<string>(
    stops.map((_, i) => i / (stops.length - 1)),
    stops,
  )
  return Array.from({ length: SHADES }, (_, i) => (colour(i / (SHADES - 1)).match(/\d+/g) ?? []).map(Number))
}

function paint(canvas: HTMLCanvasElement, { agents, columns, used }: Heat): void {
  canvas.width = columns
  canvas.height = Math.max(1, agents.length)
  const context = canvas.getContext('2d')
  if (!context || agents.length === 0) return
  const shades = shadesOf(context)
  const nearest = scaleLinear([0, SHADES - 1]).clamp(true)
  const image = context.createImageData(columns, agents.length)
  for (const [i, share] of used.entries()) {
    if (Number.isNaN(share)) continue
    image.data.set([...(shades[Math.round(nearest(share))] as Rgb), 255], i * 4)
  }
  context.putImageData(image, 0, 0)
}

export function HeatTime({ ordinal }: { readonly ordinal: number }): ReactNode {
  const { store, intents, playback } = useApp()
  const { t, seconds, number } = useWords(ALLOCATION_TEXTS)
  const canvas = useRef<HTMLCanvasElement>(null)
  const { trace } = currentBranch(store.getState())
  const heat = heatOf(trace, ordinal, MAX_AGENTS, MAX_COLUMNS)
  useEffect(() => {
    if (canvas.current) paint(canvas.current, heat)
  })
  const untilMs = heat.columns * heat.stepMs
  const along = scaleLinear([0, untilMs], [0, 1])
  const until = seconds(untilMs)
  const goThere = (event: MouseEvent<HTMLCanvasElement>): void => {
    const box = event.currentTarget.getBoundingClientRect()
    const row = Math.floor(((event.clientY - box.top) / box.height) * heat.agents.length)
    const at = along.invert((event.clientX - box.left) / box.width)
    const agent = heat.agents[row]
    if (agent === undefined) return
    playback.land(Math.max(0, Math.min(trace.ordinalAt(at), trace.count - 1)))
    intents.select({ kind: 'component', id: agent })
  }
  return (
    <figure
      className={styles.heatFigure}
      aria-label={t('allocation.heatTime', { agents: heat.agents.length, s: until })}
    >
      <canvas
        ref={canvas}
        className={styles.heatTime}
        style={{ height: `${Math.min(HEIGHT_PX, heat.agents.length * ROW_PX)}px` }}
        aria-hidden="true"
        data-tip={t('allocation.heatHint')}
        onClick={goThere}
      />
      <div className={styles.heatTimes} aria-hidden="true">
        {along.ticks(TIMES).map((at) => (
          <span key={at} style={{ left: `${along(at) * 100}%` }}>
            {t('time.s', { s: number(at / 1000) })}
          </span>
        ))}
      </div>
      <figcaption className={styles.heatScale} aria-hidden="true">
        <span>{t('allocation.heatNone')}</span>
        <i />
        <span>{t('allocation.heatAll')}</span>
      </figcaption>
    </figure>
  )
}
