/**
 * The concept figure: an architecture diagram in three layers (Application, Service, Core) at the playback cursor.
 * React renders the layers, boxes and lines; `useMessageAnimation` draws the moving messages (ADR 0004).
 * A branch is the open variant of the scenario, and an ordinal is the index of a record in its trace.
 */
import { ConceptComponents } from '#derive/concept/components.ts'
import { columnsThatFit, conceptLayout, wireLabelPosition, type ConceptLayout } from '#derive/concept/layout.ts'
import { boxStates } from '#derive/concept/boxStates.ts'
import { flightsAtCursor } from '#derive/concept/flights.ts'
import { componentsOf } from '#derive/trace/components.ts'
import { transcriptOf } from '#derive/panels/transcript.ts'
import { runCommand } from '#store/commands/commands.ts'
import { shownCursor } from '#store/playback/selectedRow.ts'
import { useMemo, useRef, useState, type ReactNode, type Ref } from 'react'
import { useSize } from '../../../widgets/useSize.ts'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { useShownCursor } from '../../../widgets/moment.ts'
import { BoxButton } from './BoxButton.tsx'
import styles from './concept.module.css'
import { useMessageAnimation } from './useMessageAnimation.ts'
import { dockerTasks, type BoxTextContext } from './words.ts'
import { roundedSvgPath } from './drawing.ts'

/** Boxes that are collapsed into one if there are too many, until the user expands them. */
type BoxGroup = 'schedulers' | 'agents'

export function Concept(): ReactNode {
  const app = useApp()
  const words = useWords('inspector')
  const { t } = words
  const scrollArea = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(scrollArea)
  const scenario = useBranch((branch) => branch.scenario)
  const [expanded, setExpanded] = useState<readonly BoxGroup[]>([])
  const columns = columnsThatFit(width)
  const components = useMemo(
    () => new ConceptComponents(componentsOf(scenario), { columns, expanded }),
    [scenario, columns, expanded],
  )
  const layout = useMemo(() => conceptLayout(components, width, height), [components, width, height])
  const throttledCursor = useShownCursor('atOnce') // Playback is throttled, but a seek shows at once.
  const { trace } = useGrowingBranch() // Renders again whenever the simulation adds records.
  const view = useSession((session) => session.view)
  const isLoading = useSession((session) => session.opening)
  // The throttled cursor lags: after a jump back it may point at records that the run no longer has, so cap it.
  const exactCursor = shownCursor(app.store.getState())
  const ordinal = Math.min(throttledCursor.ordinal, exactCursor.ordinal)
  // What the names of the boxes and messages depend on.
  const naming: BoxTextContext = { words, scenario, docker: dockerTasks(trace, ordinal) }
  const states = boxStates({ trace, scenario, ordinal, at: throttledCursor.at }, components)
  const { arrowLayer, labelLayer } = useMessageAnimation({ components, layout, naming })
  // Only a limited number of the messages in flight are drawn.
  const { more: undrawnMessageCount } = flightsAtCursor(transcriptOf(trace, scenario, view), components, exactCursor)
  const onExpand = (group: BoxGroup): void => setExpanded([...expanded, group])
  const hasDockerTasks = naming.docker.size > 0
  const returnToSequenceDiagram = () => runCommand(app, 'nextView')
  return (
    <section
      className={styles.concept}
      aria-label={t('concept.title')}
      aria-busy={isLoading}
      data-narrow={layout.narrow || undefined}
    >
      <div className={styles.scroll} ref={scrollArea}>
        <div className={styles.figure} style={{ width: layout.width, height: layout.height }}>
          <Background layout={layout} arrowLayer={arrowLayer} />
          <ul className={styles.boxes} aria-label={t('concept.boxes')}>
            {states.map((state) => (
              <BoxButton key={state.box.id} {...{ state, components, layout, naming, onExpand }} />
            ))}
          </ul>
          <section className={styles.chips} aria-label={t('concept.messages')} ref={labelLayer} />
        </div>
      </div>
      <div className={styles.now}>
        {undrawnMessageCount > 0 ? <small>{t('concept.more', { count: undrawnMessageCount })}</small> : null}
        {hasDockerTasks ? <small>{t('concept.note')}</small> : null}
      </div>
      <div className={styles.buttons}>
        {expanded.length > 0 ? <Button onClick={() => setExpanded([])}>{t('concept.fold')}</Button> : null}
        <IconButton icon="cross" label={t('concept.close')} onClick={returnToSequenceDiagram} />
      </div>
    </section>
  )
}

/** A band for each layer, and the labelled lines (wires) between boxes. `arrowLayer` is for the moving messages. */
function Background({ layout, arrowLayer }: { layout: ConceptLayout; arrowLayer: Ref<SVGGElement> }): ReactNode {
  const { t } = useWords('inspector')
  const { width, height, bands, wires, nameWidth, narrow } = layout
  return (
    <>
      {bands.map(({ layer, y, height: bandHeight }) => (
        <div key={layer} className={styles.layer} style={{ top: y, height: bandHeight }}>
          <p style={narrow ? undefined : { width: nameWidth }}>{t(`concept.layer.${layer}`)}</p>
        </div>
      ))}
      <svg data-picture className={styles.svg} width={width} height={height} aria-hidden="true">
        {wires.map(({ a, b, dashed, points }) => (
          <path
            key={`${a} ${b}`}
            className={styles.wire}
            data-dashed={dashed || undefined}
            d={roundedSvgPath(points)}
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
        <g ref={arrowLayer} />
      </svg>
    </>
  )
}
