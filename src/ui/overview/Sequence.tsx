/** The open chapter. React owns the `<svg>`, D3 everything inside it. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { Row } from '#derive/overview/chapter.ts'
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { widthOf } from '../widgets/textWidth.ts'
import { useWords } from '../widgets/context.ts'
import { useOwnerColor } from '../widgets/useOwnerColor.ts'
import { drawSequence, type SequenceScene } from './drawSequence.ts'
import { laneName } from './LaneHeads.tsx'
import { layoutRows } from './rowLayout.ts'
import styles from './sequence.module.css'

type SequenceProps = Omit<SequenceScene, 'layout' | 'colorOf' | 'nameOf'> & {
  readonly rows: readonly Row[]
  readonly title: string
}

const measure = (text: string): number => widthOf(text, '600 13px')

export function Sequence({ rows, title, ...scene }: SequenceProps): ReactNode {
  const svg = useRef<SVGSVGElement>(null)
  const colorOf = useOwnerColor()
  const words = useWords()
  const say = useWords(OVERVIEW_TEXTS).t
  const nameOf = ({ hops, label, repeat }: Row): string => {
    const [from, to] = [hops[0]?.from, hops.at(-1)?.to]
    const name = from && to ? say('row', { from: laneName(say, from), to: laneName(say, to), label }) : label
    return repeat ? words.series([name, repeat.label]) : name
  }
  useLayoutEffect(() => {
    const layout = layoutRows(rows, { lanes: scene.lanes, width: scene.width, measure })
    if (svg.current) drawSequence(svg.current, { ...scene, layout, colorOf, nameOf })
  })
  // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- a drawing cannot be a fieldset
  return <svg ref={svg} className={styles.sequence} role="group" aria-label={say('messages', { title })} />
}
