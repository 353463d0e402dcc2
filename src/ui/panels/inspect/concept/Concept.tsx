/**
 * The concept figure: an architecture diagram in three layers (Application, Service, Core) at the playback cursor.
 * React renders the layers, boxes and lines; messages (`flights`) and their labels (`chips`) are drawn in every frame
 * without React (ADR 0004).
 */
import { combineCallbacks } from '#base/collections.ts'
import { INSPECTOR_TEXTS } from '#content/locales/features/inspector.ts'
import { must } from '#base/assert.ts'
import { ConceptComponents } from '#derive/concept/components.ts'
import { columnsThatFit, conceptLayout, type ConceptLayout } from '#derive/concept/layout.ts'
import { type BoxState, boxStates, type Flight, flightsAtCursor, cursorDuringStep } from '#derive/concept/moment.ts'
import { componentsOf } from '#derive/trace/components.ts'
import { transcriptOf } from '#derive/panels/transcript.ts'
import { runCommand } from '#store/commands/commands.ts'
import { sentRecordOrSelf } from '#store/playback/causeAndEffect.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { timer, type Timer } from 'd3'
import { useEffectEvent, useLayoutEffect, useMemo, useRef, useState, type ReactNode } from 'react'
import { useSize } from '../../../widgets/useSize.ts'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useGrowingBranch, useSession, useWords } from '../../../widgets/context.ts'
import { useThrottledCursor } from '../../../widgets/moment.ts'
import { messageText } from '../../../widgets/names.ts'
import { BoxButton } from './BoxButton.tsx'
import styles from './concept.module.css'
import { drawMessages } from './drawing.ts'
import { FigureBackground } from './FigureBackground.tsx'
import { dockerTasks, messageEndpointName, type BoxTextContext } from './words.ts'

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
  const ordinal = Math.min(moment.ordinal, session.cursor.ordinal)
  const naming: BoxTextContext = { words, scenario, docker: dockerTasks(trace, ordinal) }
  const states = boxStates({ trace, scenario, ordinal, at: moment.at }, components)
  const { group, chips } = useMessageAnimation({ components, layout, naming })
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
            <g ref={group} />
          </FigureBackground>
          <ul className={styles.boxes} aria-label={t('concept.boxes')}>
            {states.map((state) => (
              <BoxButton
                key={state.box.id}
                state={state}
                rect={must(layout.rects.get(state.box.id), 'every box has its place')}
                naming={naming}
                narrow={layout.narrow}
                selected={isSelected(state, selection)}
                onChoose={choose}
              />
            ))}
          </ul>
          <section className={styles.chips} aria-label={t('concept.messages')} ref={chips} />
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
  if (component !== null || newest === null) return component ?? agent ?? 'master'
  return role === 'task' ? `task:${newest}` : newest
}

function isSelected({ box, newest }: BoxState, selection: Session['selection']): boolean {
  if (selection?.kind !== 'component') return false
  const { id } = selection
  if (box.component !== null)
    return id === box.component || (box.role === 'scheduler' && id === `driver:${box.component}`)
  return newest !== null && (id === newest || id === `task:${newest}`)
}

interface FigureContext {
  readonly components: ConceptComponents
  readonly layout: ConceptLayout
  readonly naming: BoxTextContext
}

/** Draws the moving messages, without React, whenever the cursor or the data changes and while a step is played. */
function useMessageAnimation(figure: FigureContext) {
  const { store, intents, playback } = useApp()
  const group = useRef<SVGGElement>(null)
  const chips = useRef<HTMLElement>(null)
  const step = useRef<StepUnderWay | null>(null)
  const draw = useEffectEvent((): void => {
    const session = store.getState()
    if (!group.current || !chips.current || figure.layout.width === 0 || session.branchIds.length === 0) return
    const onSelect = (ordinal: number): void => intents.select({ kind: 'record', ordinal })
    drawMessages(group.current, chips.current, { ...pictureOf(figure, session, step.current), onSelect })
  })
  useLayoutEffect(() => draw())
  useLayoutEffect(() => {
    let animation: Timer | undefined
    const stopSteps = playback.pace.subscribe(({ flight: playedStep }, before) => {
      if (playedStep === before.flight) return
      animation?.stop()
      step.current = null
      if (!playedStep) return draw()
      animation = timer((elapsedMs) => {
        step.current = { stop: playedStep.stop.ordinal, part: Math.min(1, elapsedMs / playedStep.durationMs) }
        draw()
      })
    })
    const stopSession = store.subscribe(() => draw())
    return combineCallbacks(stopSteps, stopSession, () => animation?.stop())
  }, [store, playback])
  return { group, chips }
}

/** A step that is being played: the record at which it ends, and how far it is, 0 to 1. */
interface StepUnderWay {
  readonly stop: number
  readonly part: number
}

function pictureOf({ components, layout, naming }: FigureContext, session: Session, step: StepUnderWay | null) {
  const { selection, view, cursor } = session
  const { trace, scenario } = currentBranch(session)
  const transcript = transcriptOf(trace, scenario, view)
  const { flights } = flightsAtCursor(
    transcript,
    components,
    step ? cursorDuringStep(transcript, cursor, step.stop, step.part) : cursor,
  )
  const selectedMessage =
    selection?.kind === 'record' && selection.ordinal < trace.count ? sentRecordOrSelf(trace, selection.ordinal) : null
  const label = ({ messageType }: Flight): string => messageText(naming.words, messageType, view.dialect)
  const name = (flight: Flight): string => {
    const from = messageEndpointName(naming, flight.from)
    const to = messageEndpointName(naming, flight.to)
    const description = naming.words.t('message.name', { message: label(flight), from, to })
    return flight.phase === 'delivered' ? description : `${description}, ${naming.words.t(`phase.${flight.phase}`)}`
  }
  return { layout, flights, selected: selectedMessage, label, name }
}
