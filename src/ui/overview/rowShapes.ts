/** The shapes of one row of the Overview, at any point of its message's flight. */
import type { Hop } from '#derive/overview/chapter.ts'
import { interpolateNumber, scaleLinear } from 'd3'
import { arrow } from '../diagram/arrow.ts'
import { type Drawn, drawn } from '../diagram/nodes.ts'
import type { Lanes } from './lanes.ts'
import { type Label, LINE_PX, type PlacedRow } from './rowLayout.ts'

const BADGE_RADIUS = 9
/** How far an arrow gets whose message is lost, or still under way. */
const REACH: Readonly<Record<Hop['fate'], number>> = { arrived: 1, unseen: 1, lost: 0.6, sent: 0.5 }

export function labelShape({ lines, x }: Label, top: number): Drawn {
  const spans = lines.map((line, k) => drawn('tspan', { x, y: top + 12 + k * LINE_PX }, line))
  return drawn('text', { key: 'label', class: 'label', 'text-anchor': 'middle' }, spans)
}

/** A ground for a label, so that no lane shows between its words. */
export function plateShape({ lines, x, width }: Label, top: number): Drawn {
  return drawn('rect', {
    key: 'plate',
    class: 'plate',
    x: x - width / 2,
    y: top,
    width,
    height: lines.length * LINE_PX,
  })
}

function hopShapes({ row, height }: PlacedRow, lanes: Lanes, progress: number, isCurrent: boolean): readonly Drawn[] {
  const y = height - 12
  const { hops } = row
  const underWay = hops.findIndex(({ fate }) => fate === 'sent')
  const shapes = hops.flatMap((hop, k) => {
    // The hops of a status update travel one after the other.
    const part = scaleLinear([k / hops.length, (k + 1) / hops.length], [0, 1]).clamp(true)(progress)
    if ((part === 0 && k > 0) || (underWay >= 0 && k > underWay)) return []
    const [from, lane] = [lanes.x(hop.from), lanes.x(hop.to)]
    const to = lane === from ? from + lanes.step / 2 : lane
    const direction = Math.sign(to - from)
    // An arrow ends before the badge of the next one.
    const end = to - direction * (typeof hops[k + 1]?.step === 'number' ? BADGE_RADIUS + 1 : 1)
    const x = interpolateNumber(from + direction * 20, end)(part * REACH[hop.fate])
    const shape = arrow({
      key: 'arrow',
      from: [from, y],
      to: [x, y],
      kind: hop.fate === 'lost' && part === 1 ? 'fault' : 'launch',
      number: hop.step ?? 0,
      variant: isCurrent ? 'lit' : 'plain',
      radius: BADGE_RADIUS,
      isNumberAtSender: true,
    })
    return [drawn('g', { key: `hop ${k}`, class: hop.fate === 'unseen' ? 'hop assumed' : 'hop' }, [shape])]
  })
  return shapes
}

/** `progress`: 0 when the message leaves, 1 when it has arrived. */
export function rowShapes(
  placed: PlacedRow,
  { lanes, width }: { readonly lanes: Lanes; readonly width: number },
  progress: number,
  isCurrent: boolean,
): readonly Drawn[] {
  const { row, label, height } = placed
  const target = drawn('rect', { key: 'target', class: 'target', x: 4, width: Math.max(0, width - 8), height, rx: 6 })
  if (row.shape !== 'note')
    return [target, plateShape(label, 1), labelShape(label, 1), ...hopShapes(placed, lanes, progress, isCurrent)]
  const box = { x: label.x - label.width / 2, y: 4, width: label.width, height: height - 8, rx: 12 }
  const note = [drawn('rect', { class: 'pill', ...box }), labelShape(label, 8)]
  return [target, drawn('g', { key: 'note', opacity: Math.min(1, progress * 3) }, note)]
}
