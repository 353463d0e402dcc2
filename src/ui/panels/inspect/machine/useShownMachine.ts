/**
 * Picks the state machine that the state chart shows. Each component has a machine (`master`, `agent-1`), and so does
 * each thing that it tracks (`master/task:ID`). The first of these that exists decides:
 * 1. a transition that the user clicked, to which the chart is then pinned;
 * 2. the user's choice of a machine, or of `FOLLOW`;
 * 3. the component selected in the diagram, or the app, task or agent that the user highlighted in any view;
 * 4. the machine with which the chart opened.
 *
 * An ordinal is the index of a trace record, and the cursor is the playback position. A branch is one variant of the
 * scenario with its run. A state change names its machine in the field `of`.
 */
import { combineCallbacks } from '#base/collections.ts'
import {
  mainStateChange,
  endOfEvent,
  latestChange,
  resolveLaneToMachine,
  newestTaskMachine,
} from '#derive/charts/changedMachine.ts'
import { type StateChange, stateIndex } from '#derive/trace/stateIndex.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { type MachineChoice, machineChoice } from '#store/session/machineChoice.ts'
import { addedAgents } from '#store/session/scenarioFacts.ts'
import type { Session } from '#store/session/session.ts'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { useApp, useGrowingBranch, useSession } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'

/** The choice that shows whichever machine the run changed last. No machine has this id. */
export const FOLLOW = '/follow'

export interface ShownMachine {
  readonly machineId: string
  /** The record at which its state is shown. */
  readonly ordinal: number
  /** Whether the chart shows a clicked transition, and the machine is in another state at the shown moment. */
  readonly isPast?: boolean
}

export function useShownMachine(): ShownMachine {
  const cursor = useShownMoment()
  const { id: chosenId, pinned: pinnedOrdinal } = useChoice()
  const highlight = useHighlight()
  const selection = useSession((session) => session.selection)
  const { trace, scenario } = useGrowingBranch()
  // The cursor stops at a message's arrival. The state changes that it causes are later records, which we include.
  const ordinal = endOfEvent(trace, Math.min(cursor.ordinal, trace.count - 1))
  const initialMachineId = useInitialMachine(trace, ordinal)

  if (chosenId !== null && pinnedOrdinal !== null && pinnedOrdinal < trace.count) {
    const latestTransition = stateIndex(trace).at(chosenId, ordinal)
    return { machineId: chosenId, ordinal: pinnedOrdinal, isPast: pinnedOrdinal !== latestTransition?.ordinal }
  }
  if (chosenId === FOLLOW) return followedMachine(trace, selection, ordinal) ?? { machineId: initialMachineId, ordinal }

  const selectedId = selection?.kind === 'component' ? selection.id : null
  const machineOrLaneId = chosenId ?? selectedId ?? highlightedMachineId(trace, highlight, ordinal) ?? initialMachineId
  // The id may name a whole lane (column) of the diagram, such as `agents`. We then show its machine that changed last.
  const agents = new Set([...scenario.agents.map((agent) => agent.id), ...addedAgents(scenario, cursor.at)])
  return { machineId: resolveLaneToMachine(trace, machineOrLaneId, ordinal, agents), ordinal }
}

/** In follow mode: the machine of the selected record, else the one that changed last. */
function followedMachine(trace: TraceStore, selection: Session['selection'], nowOrdinal: number): ShownMachine | null {
  const isRecordSelected = selection?.kind === 'record' && selection.ordinal < trace.count
  const selectedMachine = isRecordSelected ? machineOfRecord(trace, selection.ordinal, nowOrdinal) : null
  return selectedMachine ?? machineOfChange(latestChange(trace, nowOrdinal))
}

function machineOfChange(change: StateChange | null): ShownMachine | null {
  return change && { machineId: change.of, ordinal: change.ordinal }
}

/** The machine that a record belongs to, or whose state it has changed. */
function machineOfRecord(trace: TraceStore, ordinal: number, nowOrdinal: number): ShownMachine | null {
  switch (trace.typeOf(ordinal)) {
    case 'state':
    case 'timer':
      return { machineId: trace.machineAt(ordinal), ordinal: nowOrdinal }
    case 'sent':
    case 'delivered':
    case 'lost':
      return machineOfMessage(trace, trace.sentRecordOf(ordinal), nowOrdinal)
    default:
      return ordinal <= nowOrdinal ? machineOfChange(mainStateChange(trace, ordinal)) : null
  }
}

/** The machine that a message changed on arrival. If it has changed none so far, its receiver. */
function machineOfMessage(trace: TraceStore, sentOrdinal: number, nowOrdinal: number): ShownMachine {
  const arrivalOrdinal = trace.outcomeOrdinal[sentOrdinal] as number // -1 until the arrival is simulated.
  const hasArrived = arrivalOrdinal >= 0 && arrivalOrdinal <= nowOrdinal
  const changed = hasArrived ? machineOfChange(mainStateChange(trace, arrivalOrdinal)) : null
  return changed ?? { machineId: trace.toAt(sentOrdinal), ordinal: nowOrdinal }
}

/** The machine of the highlighted task, agent or `owner`, which is a framework or one of its apps. */
function highlightedMachineId(trace: TraceStore, { task, agent, owner }: Highlight, ordinal: number): string | null {
  if (task !== null) return `master/task:${task}`
  if (agent !== null) return agent
  if (owner === null) return null
  const { framework, app } = owner
  if (app === null) return framework
  // An instance of `/shop/web` has the machine `marathon/instance:shop_web.ID`. In BCS, Tencent's framework, the app
  // itself has one: `…/app:NAME`.
  const instancePart = `/instance:${app.slice(1).replaceAll('/', '_')}.`
  const isOfApp = (id: string): boolean => id.includes(instancePart) || id.endsWith(`/app:${app}`)
  const changesNewestFirst = stateIndex(trace).childMachineStates([framework], ordinal)
  return changesNewestFirst.find((change) => isOfApp(change.of))?.of ?? framework
}

/**
 * Returns the chosen machine's `id`, and the ordinal of the clicked transition (`pinned`).
 * Forgets the user's choice when another app, task or component is selected.
 * Releases a clicked transition when the cursor, the `current` branch or the selection changes.
 */
function useChoice(): Pick<MachineChoice, 'id' | 'pinned'> {
  const { store, highlight } = useApp()
  useEffect(() => {
    const forget = (): void => machineChoice.setState({ id: null, pinned: null })
    const onSessionChange = (now: Session, before: Session): void => {
      const changed = (key: keyof Session): boolean => now[key] !== before[key]
      if (changed('selection') && now.selection?.kind === 'component') forget()
      else if (changed('cursor') || changed('current') || changed('selection')) machineChoice.setState({ pinned: null })
    }
    return combineCallbacks(highlight.subscribe(forget), store.subscribe(onSessionChange))
  }, [store, highlight])
  return { id: useStore(machineChoice, ({ id }) => id), pinned: useStore(machineChoice, ({ pinned }) => pinned) }
}

/** Without a choice or a selection the chart keeps the machine that it opened with, even as the user steps on. */
function useInitialMachine(trace: TraceStore, ordinal: number): string {
  const [keptId, setKeptId] = useState<string | null>(null)
  // An edit of the scenario can remove the machine from the run. We then pick another one.
  const stillExists = keptId !== null && stateIndex(trace).at(keptId, trace.count) !== null
  const id = stillExists ? keptId : newestTaskMachine(trace, ordinal)
  if (id !== keptId) setKeptId(id)
  return id ?? 'master'
}
