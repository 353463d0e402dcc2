/** Animates the messages (`flights`) of the architecture diagram. They are drawn in every frame without React. */
import { combineCallbacks } from '#base/collections.ts'
import type { ConceptComponents } from '#derive/concept/components.ts'
import type { ConceptLayout } from '#derive/concept/layout.ts'
import { type Flight, flightsAtCursor, cursorDuringAnimation } from '#derive/concept/flights.ts'
import { transcriptOf } from '#derive/panels/transcript.ts'
import { ownerColorIndex } from '#derive/trace/owners.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { showDetails } from '#store/session/sidePanels.ts'
import { sessionAsShown } from '#store/playback/selectedRow.ts'
import { timer, type Timer } from 'd3'
import { useEffectEvent, useLayoutEffect, useRef } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { messageText } from '../../../widgets/names.ts'
import { drawMessages } from './drawing.ts'
import { messageEndpointName, type BoxTextContext } from './words.ts'

export interface FigureContext {
  readonly components: ConceptComponents
  readonly layout: ConceptLayout
  readonly naming: BoxTextContext
}

/** Playback glides the cursor from one trace record to a later one (`endOrdinal`). `progress` goes from 0 to 1. */
type Glide = { readonly endOrdinal: number; readonly progress: number }

/** Redraws when the cursor or the data changes, and during a glide. Returns refs for the layers to draw in. */
export function useMessageAnimation(figure: FigureContext) {
  const { store, intents, playback } = useApp()
  const arrowLayer = useRef<SVGGElement>(null)
  const labelLayer = useRef<HTMLElement>(null)
  const glide = useRef<Glide | null>(null)
  const draw = useEffectEvent((): void => {
    const session = store.getState()
    if (!arrowLayer.current || !labelLayer.current || figure.layout.width === 0 || session.branchIds.length === 0)
      return
    const onSelect = (ordinal: number): void => showDetails({ intents }, { ordinal })
    const picture = pictureOf(figure, session, glide.current)
    drawMessages(arrowLayer.current, labelLayer.current, { ...picture, onSelect })
  })
  useLayoutEffect(() => draw())
  useLayoutEffect(() => {
    let animation: Timer | undefined
    const unsubscribePlayback = playback.status.subscribe(({ flight: plannedGlide }, before) => {
      if (plannedGlide === before.flight) return
      animation?.stop()
      glide.current = null
      if (!plannedGlide) return draw()
      animation = timer((elapsedMs) => {
        const progress = Math.min(1, elapsedMs / plannedGlide.durationMs)
        glide.current = { endOrdinal: plannedGlide.stop.ordinal, progress }
        draw()
      })
    })
    const unsubscribeSession = store.subscribe(() => draw())
    return combineCallbacks(unsubscribePlayback, unsubscribeSession, () => animation?.stop())
  }, [store, playback])
  return { arrowLayer, labelLayer }
}

function pictureOf({ components, layout, naming }: FigureContext, session: Session, glide: Glide | null) {
  const { selection, view, cursor } = sessionAsShown(session)
  const { trace, scenario } = currentBranch(session)
  const transcript = transcriptOf(trace, scenario, view)
  const shownCursor = glide ? cursorDuringAnimation(transcript, cursor, glide.endOrdinal, glide.progress) : cursor
  const { flights } = flightsAtCursor(transcript, components, shownCursor)
  const selectedMessage =
    selection?.kind === 'record' && selection.ordinal < trace.count ? trace.sentRecordOf(selection.ordinal) : null
  const label = ({ messageType }: Flight): string => messageText(naming.words, messageType, view.dialect)
  const ariaLabel = (flight: Flight): string => {
    const from = messageEndpointName(naming, flight.from)
    const to = messageEndpointName(naming, flight.to)
    const message = flight.launchStep ? `${flight.launchStep} ${label(flight)}` : label(flight)
    const description = naming.words.t('message.name', { message, from, to })
    return flight.phase === 'delivered' ? description : `${description}, ${naming.words.t(`phase.${flight.phase}`)}`
  }
  const colorOf = ({ phase, messageType, colorOwner }: Flight): string =>
    phase === 'lost' || messageType.kind === 'fault'
      ? 'var(--trouble)'
      : `var(--owner-${colorOwner ? ownerColorIndex(scenario, colorOwner) : 'none'})`
  return { layout, flights, colorOf, selected: selectedMessage, label, name: ariaLabel }
}
