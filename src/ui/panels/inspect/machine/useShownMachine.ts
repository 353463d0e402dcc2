/**
 * Picks the state machine that the chart shows. The first of these that exists decides:
 * 1. a transition that the user clicked (`pinned`, its index in the trace), shown at its own moment;
 * 2. the user's choice of a machine, or of `FOLLOW`;
 * 3. the component selected in the diagram, or the app, task or agent that the user highlighted in any view;
 * 4. the machine with which the chart opened.
 */
import { combineCallbacks } from '#base/collections.ts'
import {
  mainStateChange,
  endOfEvent,
  latestChange,
  resolveLaneToMachine,
  newestTaskMachine,
} from '#derive/charts/changedMachine.ts'
import { stateIndex } from '#derive/trace/stateIndex.ts'
import type { TraceStore } from '#model/trace/store.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { type MachineChoice, machineChoice } from '#store/session/machineChoice.ts'
import { addedAgents } from '#store/session/scenarioFacts.ts'
import type { Session } from '#store/session/session.ts'
import { useEffect, useState } from 'react'
import { useStore } from 'zustand'
import { useApp, useGrowingBranch, useSession } from '../../../widgets/context.ts'
import { useThrottledCursor } from '../../../widgets/moment.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'

/** The choice that shows whichever machine the run changed last. No machine has this id. */
export const FOLLOW = '/follow'

export interface ShownMachine {
  readonly machineId: string
  /** The index of the trace record at which its state is shown. */
  readonly ordinal: number
  /** Whether the chart shows a clicked transition, and the machine is in another state at the cursor. */
  readonly isPast?: boolean
}

export function useShownMachine(): ShownMachine {
  const moment = useThrottledCursor()
  const { id: choice, pinned } = useChoice()
  const highlight = useHighlight()
  const selection = useSession((session) => session.selection)
  const { trace, scenario } = useGrowingBranch()
  // The cursor stops at the arrival of a message; advance over its effects, which the chart should show.
  const ordinal = endOfEvent(trace, Math.min(moment.ordinal, trace.count - 1))
  const initialMachineId = useInitialMachine(trace, ordinal)
  if (choice !== null && pinned !== null && pinned < trace.count) {
    const isPast = pinned !== stateIndex(trace).at(choice, ordinal)?.ordinal
    return { machineId: choice, ordinal: pinned, isPast }
  }
  if (choice === FOLLOW) return followedMachine(trace, selection, ordinal) ?? { machineId: initialMachineId, ordinal }
  const selectedId = selection?.kind === 'component' ? selection.id : null
  const id = choice ?? selectedId ?? highlightedMachineId(trace, highlight, ordinal) ?? initialMachineId
  // `id` may name a lane (column) of the diagram, which is not always a machine itself.
  const agents = new Set([...scenario.agents.map((agent) => agent.id), ...addedAgents(scenario, moment.at)])
  return { machineId: resolveLaneToMachine(trace, id, ordinal, agents), ordinal }
}

/** The machine that a record changed; for a message without such an effect so far, its receiver. */
function machineOfRecord(trace: TraceStore, selected: number, cursor: number): ShownMachine | null {
  const record = trace.sentRecordOf(selected)
  const type = trace.typeOf(record)
  // The `from` of a state change or a timer is its machine. The `outcomeOrdinal` of a sent message is its arrival, or -1.
  if (type === 'state' || type === 'timer') return { machineId: trace.machineAt(record), ordinal: cursor }
  const arrival = type === 'sent' ? (trace.outcomeOrdinal[record] as number) : record
  const change = arrival >= 0 && arrival <= cursor ? mainStateChange(trace, arrival) : null
  if (change) return { machineId: change.of, ordinal: change.ordinal }
  return type === 'sent' ? { machineId: trace.toAt(record), ordinal: cursor } : null
}

/** In follow mode: the machine of the selected record, else the one that changed last. */
function followedMachine(trace: TraceStore, selection: Session['selection'], cursor: number): ShownMachine | null {
  const isRecord = selection?.kind === 'record' && selection.ordinal < trace.count
  const selected = isRecord ? machineOfRecord(trace, selection.ordinal, cursor) : null
  if (selected) return selected
  const change = latestChange(trace, cursor)
  return change && { machineId: change.of, ordinal: change.ordinal }
}

/** Ids look like `agent-1`, `master/task:ID`, or `marathon/instance:shop_web.ID` for an instance of `/shop/web`. */
function highlightedMachineId(trace: TraceStore, { task, agent, owner }: Highlight, ordinal: number): string | null {
  if (task !== null) return `master/task:${task}`
  if (agent !== null) return agent
  if (owner === null) return null
  if (owner.app === null) return owner.framework
  // The newest machine of the app: one of its instances, or a BCS process.
  const instancePart = `/instance:${owner.app.slice(1).replaceAll('/', '_')}.`
  const isOfApp = (id: string): boolean => id.includes(instancePart) || id.endsWith(`/app:${owner.app}`)
  const machines = stateIndex(trace).childMachineStates(owner.framework, ordinal)
  return machines.map(({ of }) => of).find(isOfApp) ?? owner.framework
}

/**
 * Forgets the user's choice when another app, task or component is selected, or another scenario (`workspace`) opens.
 * Releases a clicked transition when the cursor, the `current` branch or the selection changes.
 */
function useChoice(): Pick<MachineChoice, 'id' | 'pinned'> {
  const { store, highlight } = useApp()
  useEffect(() => {
    const forget = (): void => machineChoice.setState({ id: null, pinned: null })
    const onSessionChange = (now: Session, before: Session): void => {
      const changed = (key: keyof Session): boolean => now[key] !== before[key]
      if (changed('workspace') || (changed('selection') && now.selection?.kind === 'component')) forget()
      else if (changed('cursor') || changed('current') || changed('selection')) machineChoice.setState({ pinned: null })
    }
    return combineCallbacks(highlight.subscribe(forget), store.subscribe(onSessionChange))
  }, [store, highlight])
  return { id: useStore(machineChoice, ({ id }) => id), pinned: useStore(machineChoice, ({ pinned }) => pinned) }
}

/** Without a choice or a selection the chart keeps the machine that it opened with, even as the user steps on. */
function useInitialMachine(trace: TraceStore, ordinal: number): string {
  const [opened, setOpened] = useState<string | null>(null)
  const isInRun = opened !== null && stateIndex(trace).at(opened, trace.count) !== null
  const id = isInRun ? opened : newestTaskMachine(trace, ordinal)
  if (id !== opened) setOpened(id)
  return id ?? 'master'
}
