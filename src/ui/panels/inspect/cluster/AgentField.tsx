/** Hundreds of agents or more, as dots on a canvas. The groups below it say the same in words, and serve the keyboard. */
import { clamp } from '#base/clamp.ts'
import type { AgentView } from '#narration/cluster/agents.ts'
import { DOT_KINDS, type DotKind, dotKindOf, type FieldGrid, fieldGrid } from '#narration/cluster/field.ts'
import { type MouseEvent, type ReactNode, useLayoutEffect, useRef, useState, useSyncExternalStore } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { useMoment } from '../../../widgets/useMoment.ts'
import { useSize } from '../../../widgets/useSize.ts'
import { agentSummary } from './cards.ts'
import { DOT_PAINTS, fieldPainter } from './drawField.ts'
import styles from './field.module.css'
import type { ClusterModel } from './model.ts'
import { useSceneContext } from './useCluster.ts'

const HEIGHT = { min: 140, max: 320 }
/** The line above the field, and the legend. */
const TEXTS_HEIGHT = 56
const DARK = '(prefers-color-scheme: dark)'

const currentTheme = (): string => `${document.documentElement.dataset['theme']} ${matchMedia(DARK).matches}`

function onThemeChange(listener: () => void): () => void {
  const [observer, query] = [new MutationObserver(listener), matchMedia(DARK)]
  observer.observe(document.documentElement, { attributeFilter: ['data-theme'] })
  query.addEventListener('change', listener)
  return () => {
    observer.disconnect()
    query.removeEventListener('change', listener)
  }
}

function usePaintedCanvas(grid: FieldGrid, agents: readonly AgentView[], kinds: readonly DotKind[]) {
  const canvas = useRef<HTMLCanvasElement>(null)
  const painter = useRef<{ readonly key: string; readonly paint: ReturnType<typeof fieldPainter> }>(null)
  const key = [useSyncExternalStore(onThemeChange, currentTheme), grid.pitch, grid.columns, agents.length].join()
  useLayoutEffect(() => {
    if (!canvas.current) return
    if (painter.current?.key !== key) painter.current = { key, paint: fieldPainter(canvas.current, grid) }
    painter.current.paint(agents, kinds)
  })
  return canvas
}

function indexAt({ currentTarget, clientX, clientY }: MouseEvent, { columns, rows }: FieldGrid): number {
  const { left, top, width, height } = currentTarget.getBoundingClientRect()
  const cell = (fraction: number, count: number): number => clamp(Math.floor(fraction * count), 0, count - 1)
  return cell((clientY - top) / height, rows) * columns + cell((clientX - left) / width, columns)
}

function Legend({
  kinds,
  subject,
}: {
  readonly kinds: readonly DotKind[]
  readonly subject: string | null
}): ReactNode {
  const { t } = useWords('field')
  const shown = DOT_KINDS.filter((kind) => kinds.includes(kind))
  return (
    <p className={styles.legend}>
      {shown.map((kind) => (
        <span key={kind}>
          <i
            style={{
              background: `color-mix(in srgb, var(${DOT_PAINTS[kind].token}) ${DOT_PAINTS[kind].opacity * 100}%, transparent)`,
            }}
          />
          {kind === 'offered' && shown.includes('offeredToSubject')
            ? t('dot.offeredToOthers')
            : t(`dot.${kind}`, { name: frameworkName(subject ?? '') })}
        </span>
      ))}
    </p>
  )
}

export function AgentField({ model, room }: { readonly model: ClusterModel; readonly room: number }): ReactNode {
  const { highlight } = useApp()
  const context = useSceneContext()
  const { t, colon } = useWords('field')
  const { row, chapter } = useMoment()
  const frame = useRef<HTMLDivElement>(null)
  const { width } = useSize(frame)
  const [pointed, setPointed] = useState(-1)
  const { agents } = model
  const subject = (context.highlight.owner ?? row?.owner ?? chapter?.owner)?.framework ?? null
  const kinds = agents.map((agent) => dotKindOf(agent, subject))
  const height = clamp(room - TEXTS_HEIGHT, HEIGHT.min, HEIGHT.max)
  const grid = fieldGrid(agents.length, width * devicePixelRatio, height * devicePixelRatio)
  const canvas = usePaintedCanvas(grid, agents, kinds)
  const marked = agents[pointed] ? pointed : agents.findIndex(({ id }) => id === context.highlight.agent)
  const agent = agents[marked]
  const pitch = grid.pitch / devicePixelRatio
  const ring = {
    left: ((marked % grid.columns) + 0.5) * pitch,
    top: (Math.floor(marked / grid.columns) + 0.5) * pitch,
    padding: pitch / 2 + 2,
  }
  const select = (event: MouseEvent): void => {
    const clicked = agents[indexAt(event, grid)]
    if (clicked) highlight.toggleAgent(clicked.id)
  }
  return (
    <>
      <p className={styles.pointed}>
        {agent ? agent.id + colon + agentSummary({ ...model, ...context, width }, agent) : t('eachDot')}
      </p>
      <div ref={frame} className={styles.field} aria-hidden="true">
        {width > 0 ? (
          <canvas
            ref={canvas}
            style={{ width: grid.columns * pitch, height: grid.rows * pitch }}
            onPointerMove={(event) => setPointed(indexAt(event, grid))}
            onPointerLeave={() => setPointed(-1)}
            onClick={select}
          />
        ) : null}
        {agent ? <i style={ring} /> : null}
      </div>
      <Legend kinds={kinds} subject={subject} />
    </>
  )
}
