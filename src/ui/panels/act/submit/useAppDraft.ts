/** State of the submit dialog: the JSON text of an app or pod, Marathon's predicted response to it, and sending it. */
import { replacementOf } from '#narration/repairs/repairs.ts'
import { withForce } from '#model/marathon/appRequest.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import type { ClusterView } from '#model/marathon/answer.ts'
import { isPodDocument, podOfAction, podRequest } from '#model/marathon/podDocument.ts'
import { withTwoRacks } from '#model/scenario/racks.ts'
import type { App } from '#store/app.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { useMemo, useState } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { useDraft } from '../../../widgets/useDraft.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { canAddRacks, hasRackConstraint } from './addedRacks.ts'
import type { AppJson } from './appForm.ts'
import { findAppAtCursor, newAppText } from './documents.ts'
import { toIndentedJson } from './indentedJson.ts'
import { clearSubmittedDrafts, NEW_APP_DRAFTS } from './newAppDrafts.ts'
import { changesNothing, marathonViewAtCursor, predictResponse, parseAppJson } from './predictResponse.ts'
import { useForce } from './useForce.ts'
import { useImportedUpdate } from './useImportedUpdate.ts'
import { useUpdateDraft } from './useUpdateDraft.ts'

export type AppDraft = ReturnType<typeof useAppDraft>

/** A Marathon's apps and flags, against which the text is validated. */
function useMarathonView(framework: string): ClusterView {
  const { store, panels } = useApp()
  const earlierSession = useEditedAction()?.session
  const scenarioDocument = useBranch((branch) => branch.document)
  return useMemo(() => {
    void scenarioDocument // A dependency, because the dialog can edit Marathon's flags in the scenario.
    return marathonViewAtCursor(earlierSession ?? sessionForAction({ store, panels }), framework)
  }, [store, panels, earlierSession, framework, scenarioDocument])
}

/** What the dialog shows of an earlier request. */
function requestOf(draft: ActionDraft | undefined) {
  if (draft?.do === 'submitApp' || draft?.do === 'updateApp') return draft
  return draft?.do === 'request' ? { ...draft, app: podOfAction(draft) } : null
}

interface RequestOptions {
  readonly framework: string
  /** Null for a new app or pod. */
  readonly id: string | null
  readonly isPartial: boolean
  readonly isPod: boolean
}

function buildRequest(definition: AppJson, { framework, id, isPartial, isPod }: RequestOptions): ActionDraft {
  if (id === null && isPod) return { ...podRequest(definition), framework }
  if (id === null) return { do: 'submitApp', framework, app: definition }
  if (isPartial) return { do: 'updateApp', framework, app: { ...definition, id } }
  return replacementOf({ framework, id, kind: isPod ? 'pod' : 'app' }, definition)
}

/** A lesson plays on to its next part. Its card replaces the caption, so a notice reports an update without effect. */
function resumeLesson({ panels, intents }: App, unchangedId: string | null): void {
  if (panels.getState().lesson === null) return
  intents.setPlaying(true)
  if (unchangedId !== null) intents.notify({ key: 'notice.unchanged', params: { name: unchangedId }, tone: 'warning' })
}

/** The Marathon that gets the request. For a new app, which has no `owner` yet, the choice is part of the draft. */
function useMarathon(session: Session, owner: string | undefined) {
  const marathons = frameworksOf(currentBranch(session).scenario, 'marathon')
  const initial = owner ?? marathons[0] ?? ''
  const { text, setText } = useDraft(owner === undefined ? NEW_APP_DRAFTS.marathon : null, () => initial)
  return { framework: marathons.includes(text) ? text : initial, setFramework: setText }
}

/** `idToUpdate` is null for a new app. The text is kept as a draft while the dialog is closed. */
export function useAppDraft(idToUpdate: string | null, frameworkOfApp?: string) {
  const page = useApp() // This web application, not a Marathon app.
  const words = useWords()
  const edited = useEditedAction()
  const earlier = requestOf(edited?.draft)
  const session = edited?.session ?? sessionForAction(page)
  const isNew = idToUpdate === null
  const owner = earlier?.framework ?? frameworkOfApp
  const [existing] = useState(() => (isNew ? undefined : findAppAtCursor(session, idToUpdate, owner)))
  const { framework, setFramework } = useMarathon(session, earlier?.framework ?? existing?.framework)
  const drafts = isNew && !earlier ? session.drafts : {}
  const prefill = drafts[NEW_APP_DRAFTS.prefill]
  const ownDraft = useDraft(isNew && !earlier ? NEW_APP_DRAFTS.full : null, () =>
    earlier ? toIndentedJson(earlier.app) : (prefill ?? newAppText(session)),
  )
  const updateDraft = useUpdateDraft(framework, earlier ? null : idToUpdate)
  const draft = isNew || earlier ? { ...ownDraft, isDeleted: false } : updateDraft
  const parsed = parseAppJson(draft.text)
  const cluster = useMarathonView(framework)
  const importedId = useImportedUpdate(drafts[NEW_APP_DRAFTS.full], parsed.doc, cluster)
  const updatedId = idToUpdate ?? importedId
  const isPod = isNew || earlier || draft.isDeleted ? isPodDocument(parsed.doc) : cluster.pods.includes(idToUpdate)
  // An earlier update is shown as it was sent, and an import is merged into its app.
  const isPartial = earlier ? earlier.do === 'updateApp' && !earlier.replace : importedId !== null && !isPod
  const response = useMemo(
    () => predictResponse(draft.text, cluster, updatedId, isPartial),
    [draft.text, cluster, updatedId, isPartial],
  )
  const changesId = !isNew && canonicalPath(String(parsed.doc?.['id'] ?? idToUpdate)) !== idToUpdate
  const unforced = buildRequest(parsed.doc ?? {}, { framework, id: updatedId, isPartial, isPod })
  const isUnchanged = updatedId !== null && changesNothing(response, cluster, updatedId)
  const forceField = useForce(unforced, response.app !== null && !isUnchanged)
  const isAccepted = response.app !== null && !changesId && !forceField.isLocked
  // Only the short form's Balance list asks for new racks; a constraint typed here is taken as it is.
  const addsRacks = [parseAppJson(prefill ?? '').doc, parsed.doc].every(hasRackConstraint) && canAddRacks(session)

  /** Sends the request, even one that Marathon will refuse, and closes the dialog. */
  const send = (): void => {
    if (!parsed.doc || changesId) return
    const request = withForce(unforced, forceField.force)
    if (edited) return void edited.save(request)
    const prepare = addsRacks && isAccepted ? withTwoRacks : undefined
    if (!performUserAction(page, words, request, { prepare, isRefusalKnown: !isAccepted })) return
    // A refused text is kept as a draft, so that it can be corrected.
    if (isAccepted && isNew) clearSubmittedDrafts(page, 'full')
    else if (isAccepted) draft.clear()
    closeDialog(page.panels)
    if (isAccepted) resumeLesson(page, isUnchanged ? idToUpdate : null)
  }
  return {
    ...draft,
    isNew,
    updatedId,
    changesId,
    parsed,
    framework,
    setFramework,
    ...forceField,
    cluster,
    response,
    isAccepted,
    addsRacks,
    send,
  }
}
