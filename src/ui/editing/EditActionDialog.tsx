/** Opens an earlier action in the form that makes such actions. */
import { podOfAction } from '#model/marathon/podDocument.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { type TimedEntry, timeOfEntry, withActionAt } from '#model/scenario/timedEntries.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { OperateDialog } from '../panels/act/operate/OperateDialog.tsx'
import { workFieldsOf } from '../panels/act/operate/workForm.ts'
import { ScaleDialog } from '../panels/act/scale/ScaleDialog.tsx'
import { findAppAtCursor } from '../panels/act/submit/documents.ts'
import { NewAppDialog } from '../panels/act/submit/NewAppDialog.tsx'
import { shortFieldsOf } from '../panels/act/submit/shortForm.ts'
import { SubmitDialog } from '../panels/act/submit/SubmitDialog.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import { DialogFrame } from '../widgets/DialogFrame.tsx'
import { AgentFields } from './AgentFields.tsx'
import { applyEdit } from './applyEdit.ts'
import { type EditedAction, EditedActionContext } from './editedAction.ts'
import { draftOfEntry, entryLabel } from './entries.ts'
import { useDocument } from './useDocument.ts'
import { canonicalPath } from '#model/marathon/ids.ts'

function sessionBefore(session: Session, entry: TimedEntry): Session {
  const { document, trace } = currentBranch(session)
  const at = timeOfEntry(document, entry) - 1
  return { ...session, cursor: { ordinal: trace.ordinalAt(at), at: Math.max(0, at) } }
}

function withDraft(document: ScenarioDocument, entry: TimedEntry, draft: ActionDraft): ScenarioDocument {
  if (entry.list === 'actions')
    return withActionAt(document, entry.index, { ...draft, atMs: timeOfEntry(document, entry) })
  const frameworks = document.frameworks.map((one, index) =>
    index === entry.index && 'tasks' in draft ? { ...one, tasks: draft.tasks } : one,
  )
  return { ...document, frameworks }
}

function formOf({ draft, session, title }: EditedAction, mayBeShort: boolean): ReactNode {
  const pod = podOfAction(draft)
  if (draft.do === 'submitApp')
    return mayBeShort && shortFieldsOf(draft.app) ? <NewAppDialog /> : <SubmitDialog about={null} />
  if (draft.do === 'updateApp') return <SubmitDialog about={canonicalPath(String(draft.app['id']))} />
  if (draft.do === 'request' && pod)
    return <SubmitDialog about={draft.method === 'POST' ? null : canonicalPath(String(pod['id']))} />
  if (draft.do === 'scaleApp' && findAppAtCursor(session, draft.app, draft.framework))
    return <ScaleDialog about={draft.app} framework={draft.framework} />
  if (draft.do === 'addAgent' && draft.agent.count === undefined)
    return (
      <DialogFrame title={title} size="small">
        <AgentFields agent={draft.agent} />
      </DialogFrame>
    )
  if (mayBeShort && workFieldsOf(draft)) return <OperateDialog about={draft.do === 'submitTasks' ? 'job' : 'process'} />
  return <OperateDialog about={draft.do} />
}

/** `about`: the entry, such as `actions/2`. */
export function EditActionDialog({ about }: { readonly about: string | null }): ReactNode {
  const app = useApp()
  const words = useWords('editing')
  const [list, index] = (about ?? '').split('/')
  const entry: TimedEntry = { list: list === 'frameworks' ? list : 'actions', index: Number(index) }
  const document = useDocument()
  const [expanded, showAllFields] = useState<ActionDraft | null>(null)
  const draft = expanded ?? draftOfEntry(document, entry)
  if (!draft) return null
  const save: EditedAction['save'] = (changed, onRefused) => {
    const isApplied = applyEdit(app, words, {
      change: (current) => withDraft(current, entry, changed),
      describe: (shown) => shown.t('did.change', { action: entryLabel(shown, document, entry) }),
      onRefused,
    })
    if (isApplied) closeDialog(app.panels)
    return isApplied
  }
  const edited: EditedAction = {
    draft,
    session: sessionBefore(app.store.getState(), entry),
    title: words.t('title', { action: entryLabel(words, document, entry) }),
    saveLabel: words.t('save'),
    isOfFramework: entry.list === 'frameworks',
    save,
    showAllFields,
  }
  return <EditedActionContext value={edited}>{formOf(edited, expanded === null)}</EditedActionContext>
}
