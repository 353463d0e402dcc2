/** Chooses the machine of the chart: the user's choice, else the selection, else the one that the run changed last. */
import { changeIn, endOfEvent, latestChange, machineFor } from '#derive/panels/changedMachine.ts'
import { stateIndex } from '#derive/panels/stateIndex.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { headOf } from '#store/playback/follow.ts'
import type { Highlight } from '#store/session/highlight.ts'
import { machineChoice } from '#store/session/machineChoice.ts'
import { addedAgents } from '#store/session/scenarioFacts.ts'
import { currentBranch } from '#store/session/session.ts'
import { useEffect } from 'react'
import { useStore } from 'zustand'
import { useApp, useBranch, useSession } from '../../../widgets/context.ts'
import { useMoment } from '../../../widgets/moment.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'

export interface Subject {
  readonly of: string
  /** The record at which its state is shown. */
  readonly ordinal: number
}

/** The machine that a record changed; for a message without such an effect so far, its receiver. */
function ofRecord(trace: TraceStore, selected: number, now: number): Subject | null {
  const head = headOf(trace, selected)
  const type = trace.typeOf(head)
  if (type === 'state' || type === 'timer') return { of: trace.text(trace.from[head] as number), ordinal: now }
  const arrival = type === 'sent' ? (trace.fate[head] as number) : head
  const change = arrival >= 0 && arrival <= now ? changeIn(trace, arrival) : null
  return change ?? (type === 'sent' ? { of: trace.text(trace.to[head] as number), ordinal: now } : null)
}

function highlightedId(trace: TraceStore, { task, agent, owner }: Highlight, ordinal: number): string | null {
  if (task !== null) return `master/task:${task}`
  if (agent !== null || owner === null) return agent
  if (owner.app === null) return owner.framework
  // The newest machine of the app: one of its instances, or a BCS process.
  const own = [`/instance:${owner.app.slice(1).replaceAll('/', '_')}.`, `/app:${owner.app}`]
  const books = stateIndex(trace).booksOf(owner.framework, ordinal, Infinity)
  return books.find(({ of }) => own.some((part) => of.includes(part)))?.of ?? owner.framework
}

/** Forgets the user's choice when something else is selected, or another scenario opens. */
function useChoice(): string | null {
  const { store, highlight } = useApp()
  useEffect(() => {
    const forget = (): void => machineChoice.setState({ id: null })
    const stops = [
      highlight.subscribe(forget),
      store.subscribe((now, before) => {
        if (now.selection !== before.selection || now.workspace !== before.workspace) forget()
      }),
    ]
    return () => stops.forEach((stop) => stop())
  }, [store, highlight])
  return useStore(machineChoice).id
}

export function useSubject(): Subject {
  const { store } = useApp()
  const moment = useMoment()
  const choice = useChoice()
  const highlight = useHighlight()
  const selection = useSession((session) => session.selection)
  useBranch((branch) => branch.revision)
  const { trace, scenario } = currentBranch(store.getState())
  // The cursor stops at the arrival of a message; the chart shows what that arrival does.
  const ordinal = endOfEvent(trace, Math.min(moment.ordinal, trace.count - 1))
  const isRecord = choice === null && selection?.kind === 'record' && selection.ordinal < trace.count
  const selected = isRecord ? ofRecord(trace, selection.ordinal, ordinal) : null
  if (selected) return selected
  const id = choice ?? (selection?.kind === 'component' ? selection.id : highlightedId(trace, highlight, ordinal))
  if (id === null) return latestChange(trace, ordinal) ?? { of: 'master', ordinal }
  const agents = new Set([...scenario.agents.map((agent) => agent.id), ...addedAgents(scenario, moment.at)])
  return { of: machineFor(trace, id, ordinal, agents), ordinal }
}
