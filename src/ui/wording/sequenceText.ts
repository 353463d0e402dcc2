import type { Words } from '#content/locales/words.ts'
import { runIndex } from '#derive/records/runIndex.ts'
import { DRIVER_PROCESSES } from '#derive/records/sourceNames.ts'
import type { ExportFormat } from '#derive/text/diagramSyntax.ts'
import { frameworkName } from '#derive/text/names.ts'
import { type Participant, SHOWN_AGENTS } from '#derive/text/participants.ts'
import { sequenceDiagram } from '#derive/text/sequence.ts'
import { componentsOf } from '#derive/trace/components.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { overviewDiagram } from '#derive/overview/diagramText.ts'
import { overviewOf } from '#derive/overview/overview.ts'
import { sessionAsShown } from '#store/playback/selectedRow.ts'

/** Exports the messages before the trace index `to` as Mermaid or PlantUML, in the view's level of detail. */
export function sequenceText(format: ExportFormat, session: Session, { t, maybe }: Words, to: number): string {
  const { trace, scenario } = currentBranch(session)
  const { depth, dialect } = session.view
  const [components, run] = [componentsOf(scenario), runIndex(trace, scenario)]
  const laneName = ({ id, role, name }: Participant): string => {
    // The agents after the first SHOWN_AGENTS share one lane.
    if (role === 'agents') return t('lane.agents', { count: components.agents.length - SHOWN_AGENTS })
    if (role === 'scheduler' || role === 'agent') return frameworkName(id)
    if (role !== 'driver' && role !== 'execdriver') return name ?? t(`lane.${role}`)
    // A dialect is a choice of names; `driver` uses those of Mesos' v0 API.
    const driver = dialect === 'driver' ? DRIVER_PROCESSES[role] : t(`lane.${role}`)
    return role === 'driver' ? `${driver} ${frameworkName(id.slice('driver:'.length))}` : driver
  }
  const messageLabel = (figure: string): string => maybe(`message.${figure}`, {}, figure)
  const depthOf = (sent: number): number => run.messageTypeOf(sent).depth
  return sequenceDiagram(format, trace, { components, depth, depthOf, dialect, to, words: messageLabel, laneName })
}

/** The messages up to the shown moment, at the level of detail and with the labels that the user sees. */
export function diagramText(format: ExportFormat, session: Session, words: Words): string {
  const { view, cursor } = sessionAsShown(session)
  const { trace, scenario } = currentBranch(session)
  if (view.figure === 'overview')
    return overviewDiagram(format, overviewOf(trace, scenario, words), cursor.ordinal, words)
  return sequenceText(format, session, words, cursor.ordinal + 1)
}
