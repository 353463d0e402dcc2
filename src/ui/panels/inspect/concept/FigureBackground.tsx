/** The background of the architecture diagram: a band for each layer, and the labelled lines between components. */
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import { wireLabelPosition, type ConceptLayout } from '#derive/concept/layout.ts'
import type { PropsWithChildren, ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import styles from './concept.module.css'
import { roundedSvgPath } from './drawing.ts'

/** `children`: the group of the moving messages. */
export function FigureBackground({
  layout,
  children,
}: PropsWithChildren<{ readonly layout: ConceptLayout }>): ReactNode {
  const { t } = useWords(INSPECTOR_TEXTS)
  const { width, height, bands, wires, nameWidth, narrow } = layout
  return (
    <>
      {bands.map(({ layer, y, height: tall }) => (
        <div key={layer} className={styles.layer} data-layer={layer} style={{ top: y, height: tall }}>
          <p style={narrow ? undefined : { width: nameWidth }}>{t(`concept.layer.${layer}`)}</p>
        </div>
      ))}
      <svg data-picture className={styles.svg} width={width} height={height} aria-hidden="true">
        {wires.map((wire) => (
          <path
            key={`${wire.a} ${wire.b}`}
            className={styles.wire}
            data-dashed={wire.dashed || undefined}
            d={roundedSvgPath(wire.points)}
          />
        ))}
        {wires.map((wire) => {
          if (narrow || wire.label === null) return null
          const { x, y, anchor } = wireLabelPosition(wire)
          return (
            <text key={wire.label} className={styles.wireName} x={x} y={y} textAnchor={anchor}>
              {t(`concept.wire.${wire.label}`)}
            </text>
          )
        })}
        {children}
      </svg>
    </>
  )
}
