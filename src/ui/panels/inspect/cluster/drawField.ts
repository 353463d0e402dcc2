/** Paints the field of agents. Between two frames few dots change, and only those are painted again. */
import { getOrAdd } from '#base/collections.ts'
import type { AgentView } from '#narration/cluster/agents.ts'
import { type DotKind, type FieldGrid, fullnessOf } from '#narration/cluster/field.ts'

interface Paint {
  readonly token: string
  readonly opacity: number
}

export const DOT_PAINTS: Readonly<Record<DotKind, Paint>> = {
  unavailable: { token: '--trouble', opacity: 1 },
  joining: { token: '--owner-none', opacity: 0.08 },
  offeredToSubject: { token: '--owner-2', opacity: 1 },
  used: { token: '--owner-1', opacity: 0.8 },
  offered: { token: '--owner-7', opacity: 0.4 },
  free: { token: '--owner-none', opacity: 0.24 },
}
/** For each quarter of an agent that is in use. */
const USED_PAINTS = [0.62, 0.75, 0.88, 1].map((opacity) => ({ ...DOT_PAINTS.used, opacity }))
const MIN_ROUND_PITCH = 7

function paintDot(context: CanvasRenderingContext2D, x: number, y: number, pitch: number, isQuiet: boolean): void {
  context.clearRect(x, y, pitch, pitch)
  // Tiny dots that matter fill their square. The others leave a gap, which shows the grid.
  const side = isQuiet || pitch > 3 ? Math.max(pitch - 1, pitch * 0.7) : pitch
  if (pitch < MIN_ROUND_PITCH) return context.fillRect(x, y, side, side)
  context.beginPath()
  context.arc(x + pitch / 2, y + pitch / 2, pitch * 0.42, 0, 2 * Math.PI)
  context.fill()
}

/** A painter is valid for one grid, one theme and one number of agents. */
export function fieldPainter(canvas: HTMLCanvasElement, { pitch, columns, rows }: FieldGrid) {
  Object.assign(canvas, { width: columns * pitch, height: rows * pitch })
  const context = canvas.getContext('2d')
  const colors = new Map<string, string>()
  const painted: Paint[] = []
  return (agents: readonly AgentView[], kinds: readonly DotKind[]): void => {
    let current: Paint | undefined
    agents.forEach((agent, i) => {
      const kind = kinds[i] as DotKind
      const shade = kind === 'used' ? USED_PAINTS[Math.ceil(fullnessOf(agent) * USED_PAINTS.length) - 1] : undefined
      const paint = shade ?? DOT_PAINTS[kind]
      if (!context || painted[i] === paint) return
      if (paint !== current) {
        context.fillStyle = getOrAdd(colors, paint.token, () =>
          getComputedStyle(canvas).getPropertyValue(paint.token).trim(),
        )
        context.globalAlpha = paint.opacity
      }
      painted[i] = current = paint
      paintDot(context, (i % columns) * pitch, Math.floor(i / columns) * pitch, pitch, paint.opacity < 0.5)
    })
  }
}
