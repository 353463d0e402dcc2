/** Hands over from the story (the introductory page) to the lab (the full UI): opens a run, a moment, a dialog. */
import type { Lesson } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { type App, autoplayFlow } from '../app.ts'
import { runCommand } from '../commands/commands.ts'
import { openScenarioInput, openStoredWorkspace } from '../links/opening.ts'
import { playToOutcome } from '../playback/outcome.ts'
import { openDialog, type DialogName } from './openPanels.ts'
import { waitForRecords } from './waitForRecords.ts'

export interface LabHandover {
  /** Absent: the run that the lab opens by default. */
  readonly document?: ScenarioDocument
  /** Index of the trace record to show, if the run is the story's own. */
  readonly record?: number
  /** Virtual ms of an action in `document`, which is played to its outcome. */
  readonly actionAtMs?: number
  /** Loads a lesson to play. */
  readonly lesson?: () => Promise<Lesson>
  /** A built-in lesson to open in place of any other run. */
  readonly lessonId?: string
  /** Whether that lesson continues where the learner left it. */
  readonly continuesLesson?: boolean
  /** Whether it opens in Flow, whose files are then requested early. */
  readonly isFlowLesson?: boolean
  /** A built-in scenario to open in place of the story's. */
  readonly builtInId?: string
  /** Continues with the latest stored run, or with the cluster of `mesoscope serve`. */
  readonly resumes?: 'latestRun' | 'liveCluster'
  /** The id of a stored run to continue. */
  readonly workspace?: string
  /** Whether the user came to submit an app. */
  readonly opensForm?: boolean
  readonly dialog?: { readonly name: DialogName; readonly about: string | null }
  /** Id of a command. */
  readonly command?: string
}

export async function applyHandover(app: App, handover: LabHandover): Promise<void> {
  const { document, record, actionAtMs, opensForm, dialog, command } = handover
  if (document) openScenarioInput(app.opener, document)
  if (handover.workspace) await openStoredWorkspace(app.opener, handover.workspace)
  if (handover.resumes === 'latestRun') {
    const [latest] = await (await app.opener.persistence.workspaceStore()).list()
    if (latest) await openStoredWorkspace(app.opener, latest.id)
  }
  const { writer } = app.opener
  const { lifetime } = writer.session
  if (record !== undefined) await app.page.goto(record)
  if (lifetime.aborted) return
  if (handover.builtInId !== undefined) autoplayFlow(app)
  if (actionAtMs !== undefined) {
    const branch = await waitForRecords(writer, { atMs: actionAtMs - 1 })
    if (!branch) return
    app.playback.jumpToRecord(branch.trace.ordinalAt(actionAtMs - 1))
    playToOutcome(app, { atMs: actionAtMs })
  }
  if (handover.lesson) {
    const [lesson, { beginLesson }] = await Promise.all([
      handover.lesson(),
      import('#features/lessons/store/learning/lessonOpening.ts'),
    ])
    if (lifetime.aborted) return
    beginLesson(app, lesson)
  }
  // A wide window already shows the form for a new app; a narrow one needs a dialog.
  if (opensForm && matchMedia('(min-width: 1101px)').matches) app.panels.setState({ isFormFocusRequested: true })
  else if (opensForm) openDialog(app.panels, 'newApp')
  if (dialog) openDialog(app.panels, dialog.name, dialog.about)
  if (command !== undefined) runCommand(app, command)
}
