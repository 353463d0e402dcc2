/** The legend of the diagram, for Help and the Key dialog. Its samples are drawn with the diagram's own shapes. */
import type { DiagramHop, DiagramRow } from '#views/diagram/types.ts'
import type { ReactNode } from 'react'
import { useWords } from '../widgets/context.ts'
import { barParts } from './incident/barShapes.ts'
import styles from './key.module.css'
import { RING_RADIUS } from './markLayout.ts'
import { renderSvgNodes, type SvgNode, svgNode } from './nodes.ts'
import rowStyles from './rows.module.css'
import { boxShapes, crossShape, hopShapes, pillShape } from './rowShapes.ts'
import { barShape } from './spanShapes.ts'

const [WIDTH_PX, HEIGHT_PX] = [64, 22]

type Sample = Partial<Pick<DiagramRow, 'shape' | 'block'> & Pick<DiagramHop, 'fate' | 'step'>>

function arrowSample(token: string, { shape = 'message', block, fate = 'arrived', step = null }: Sample = {}): SvgNode {
  const tailX = step === null ? 0 : HEIGHT_PX / 2
  const hop = { from: '', to: '', fate, step }
  const placed = { hop, step, direction: 1, senderX: tailX, tailX, receiverX: WIDTH_PX, tipX: WIDTH_PX }
  const shapes = hopShapes(placed, HEIGHT_PX / 2, /* flown */ 1, { block })
  return svgNode('g', { class: `sample ${shape}`, style: `--color: var(${token})` }, shapes)
}

const APP_COLOR = '--color: var(--owner-1)'

function barSample(x: number, isServing: boolean, end: 'failed' | null = null): readonly SvgNode[] {
  const to = HEIGHT_PX - 4
  return barParts({ parts: [{ from: 1, to, isServing }], to, end }, x, 6, (y) => y)
}

const BARS = [barSample(15, false), barSample(29, true), barSample(43, true, 'failed')]

const BOX = boxShapes({ box: { text: '', left: 8, width: 26 }, y: HEIGHT_PX / 2 }, /* progress */ 1)

const SAMPLES = [
  ['offer', arrowSample('--owner-7', { block: 'offer' })],
  ['launch', arrowSample('--owner-1', { block: 'task' })],
  ['status', arrowSample('--owner-1', { shape: 'status' })],
  ['decline', arrowSample('--owner-none', { shape: 'decline' })],
  ['message', arrowSample('--owner-none')],
  ['lost', arrowSample('--trouble', { fate: 'lost' })],
  ['step', arrowSample('--owner-1', { step: 6 })],
  [
    'state',
    svgNode('g', { class: 'mark' }, [svgNode('circle', { cx: WIDTH_PX / 2, cy: HEIGHT_PX / 2, r: RING_RADIUS })]),
  ],
  ['fold', svgNode('g', { class: 'sample', style: APP_COLOR }, [pillShape([1, WIDTH_PX - 1], HEIGHT_PX)])],
  ['bars', svgNode('g', { class: 'bar', style: APP_COLOR }, BARS.flat())],
  ['work', barShape(WIDTH_PX / 2, 0, HEIGHT_PX - 1, 'var(--owner-1)')],
  ['life', svgNode('g', { class: 'sample', style: APP_COLOR }, [...BOX, crossShape(50, HEIGHT_PX / 2)])],
] as const

export function DiagramKey({ headingClass }: { readonly headingClass?: string }): ReactNode {
  const { t } = useWords('overview')
  return (
    <>
      <h3 className={headingClass}>{t('legend')}</h3>
      <ul className={styles.legend}>
        {SAMPLES.map(([name, sample]) => (
          <li key={name}>
            <svg
              ref={(svg) => void (svg && renderSvgNodes(svg, [sample]))}
              className={rowStyles.rows}
              width={WIDTH_PX}
              height={HEIGHT_PX}
              aria-hidden="true"
            />
            <span>{t(`legend.${name}`)}</span>
          </li>
        ))}
      </ul>
    </>
  )
}
