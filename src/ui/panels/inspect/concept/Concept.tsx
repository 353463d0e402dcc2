/**
 * The concept figure: an architecture diagram in three layers (Application, Service, Core) at the playback cursor.
 * React renders the layers, boxes and lines; `useMessageAnimation` draws the moving messages (ADR 0004).
 */
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import { must } from '#base/assert.ts'
import { ConceptComponents } from '#derive/concept/components.ts'
import { columnsThatFit, conceptLayout } from '#derive/concept/layout.ts'
import { type BoxState, boxStates } from '#derive/concept/boxStates.ts'
import { flightsAtCursor } from '#derive/concept/flights.ts'
import { componentsOf } from '#derive/trace/components.ts'
import { transcriptOf } from '#derive/panels/transcript.ts'
import { runCommand } from '#store/commands/commands.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { useMemo, useRef, useState, type ReactNode } from 'react'
import { useSize } from '../../../widgets/useSize.ts'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { useThrottledCursor } from '../../../widgets/moment.ts'
import { BoxButton } from './BoxButton.tsx'
import styles from './concept.module.css'
import { FigureBackground } from './FigureBackground.tsx'
import { type FigureContext, useMessageAnimation } from './useMessageAnimation.ts'
import { dockerTasks, type BoxTextContext } from './words.ts'

/** Boxes that are collapsed into one if there are too many, until the user expands them. */
type Group = 'schedulers' | 'agents'

/** The figure's layout for a size, and the state of its groups. */
function useFigure(width: number, height: number) {
  const scenario = useBranch((branch) => branch.scenario)
  const [expanded, setExpanded] = useState<readonly Group[]>([])
  const columns = columnsThatFit(width)
  const components = useMemo(
    () => new ConceptComponents(componentsOf(scenario), { columns, expanded }),
    [scenario, columns, expanded],
  )
  const layout = useMemo(() => conceptLayout(components, width, height), [components, width, height])
  return { scenario, components, layout, expanded, setExpanded }
}

export function Concept(): ReactNode {
  const app = useApp()
  const words = useWords(INSPECTOR_TEXTS)
  const { t } = words
  const body = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(body)
  const { scenario, components, layout, expanded, setExpanded } = useFigure(width, height)
  const moment = useThrottledCursor('atOnce')
  const { trace } = useGrowingBranch()
  useSession((session) => session.view) // Only to render again when the view's options change.
  const selection = useSession((session) => session.selection)
  const loading = useSession((session) => session.opening)
  const session = app.store.getState()
  // The throttled cursor lags: after a jump back it may point at records that the run no longer has.
  const ordinal = Math.min(moment.ordinal, session.cursor.ordinal)
  const naming: BoxTextContext = { words, scenario, docker: dockerTasks(trace, ordinal) }
  const states = boxStates({ trace, scenario, ordinal, at: moment.at }, components)
  const { arrowLayer, labelLayer } = useMessageAnimation({ components, layout, naming })
  const choose = (state: BoxState): void => {
    const { role } = state.box
    if (role === 'schedulers' || role === 'agents') setExpanded([...expanded, role])
    else app.intents.select({ kind: 'component', id: idOf(state) })
  }
  return (
    <section
      className={styles.concept}
      aria-label={t('concept.title')}
      aria-busy={loading}
      data-narrow={layout.narrow || undefined}
    >
      <div className={styles.scroll} ref={body}>
        <div className={styles.figure} style={{ width: layout.width, height: layout.height }}>
          <FigureBackground layout={layout}>
            <g ref={arrowLayer} />
          </FigureBackground>
          <ul className={styles.boxes} aria-label={t('concept.boxes')}>
            {states.map((state) => (
              <BoxButton
                key={state.box.id}
                state={state}
                rect={must(layout.rects.get(state.box.id), 'every box has its place')}
                naming={naming}
                isPhoneLayout={layout.narrow}
                selected={isSelected(state, selection)}
                onChoose={choose}
              />
            ))}
          </ul>
          <section className={styles.chips} aria-label={t('concept.messages')} ref={labelLayer} />
        </div>
      </div>
      <Notes naming={naming} components={components} />
      <div className={styles.buttons}>
        {expanded.length > 0 ? <Button onClick={() => setExpanded([])}>{t('concept.fold')}</Button> : null}
        <IconButton icon="cross" label={t('concept.close')} onClick={() => runCommand(app, 'nextView')} />
      </div>
    </section>
  )
}

/** Notes below the figure about what it leaves out. */
function Notes({ naming: { words, docker }, components }: Omit<FigureContext, 'layout'>): ReactNode {
  const session = useApp().store.getState()
  const { trace, scenario } = currentBranch(session)
  const { more } = flightsAtCursor(transcriptOf(trace, scenario, session.view), components, session.cursor)
  return (
    <div className={styles.now}>
      {more > 0 ? <small>{words.t('concept.more', { count: more })}</small> : null}
      {docker.size > 0 ? <small>{words.t('concept.note')}</small> : null}
    </div>
  )
}

/** The id that a click on a box selects: its component, else its newest task or executor, else its agent. */
function idOf({ box: { role, component, agent }, newest }: BoxState): string {
  if (component !== null) return component
  if (newest === null) return agent ?? 'master'
  return role === 'task' ? `task:${newest}` : newest
}

function isSelected({ box, newest }: BoxState, selection: Session['selection']): boolean {
  if (selection?.kind !== 'component') return false
  const { id } = selection
  if (box.component !== null)
    return id === box.component || (box.role === 'scheduler' && id === `driver:${box.component}`)
  return newest !== null && (id === newest || id === `task:${newest}`)
}
