/** State of the submit dialog: the JSON text of an app or pod, Marathon's predicted response to it, and sending it. */
import type { ClusterView } from '#model/marathon/answer.ts'
import { isPodDocument, podRequest } from '#model/marathon/podDocument.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { useMemo, useState } from 'react'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { useDraft } from '../../../widgets/useDraft.ts'
import { performUserAction } from '../../../acting/perform.ts'
import type { AppJson } from './appForm.ts'
import { findAppAtCursor, appUpdateText, newAppText, withDefaultsForRemovedKeys } from './documents.ts'
import { marathonViewAtCursor, predictResponse, parseAppJson } from './predictResponse.ts'

export type AppDraft = ReturnType<typeof useAppDraft>

/** A Marathon's apps and flags, against which the text is validated. */
function useMarathonView(framework: string): ClusterView {
  const { store } = useApp()
  const scenarioDocument = useBranch((branch) => branch.document)
  return useMemo(() => {
    void scenarioDocument // A dependency, because the dialog can edit Marathon's flags in the scenario.
    return marathonViewAtCursor(store.getState(), framework)
  }, [store, framework, scenarioDocument])
}

/** `idToUpdate` is null for a new app. The text is kept as a draft while the dialog is closed. */
export function useAppDraft(idToUpdate: string | null) {
  const page = useApp() // This web application, not a Marathon app.
  const words = useWords()
  const session = page.store.getState()
  const isNew = idToUpdate === null
  const [existing] = useState(() => (isNew ? undefined : findAppAtCursor(session, idToUpdate)))
  const [firstMarathon = ''] = frameworksOf(currentBranch(session).scenario, 'marathon')
  // Id of the Marathon that gets the request.
  const [framework, setFramework] = useState(existing?.framework ?? firstMarathon)
  // A deployment locks its app, so an update then needs `force`.
  const isDeploying = existing !== undefined && existing.point.deployments.length > 0
  const [force, setForce] = useState(isDeploying)
  const draft = useDraft(isNew ? 'submit' : `update ${idToUpdate}`, () =>
    isNew ? newAppText(session) : appUpdateText(session, idToUpdate),
  )
  const parsed = parseAppJson(draft.text)
  const cluster = useMarathonView(framework)
  const response = useMemo(() => predictResponse(draft.text, cluster, idToUpdate), [draft.text, cluster, idToUpdate])
  const isAccepted = response.app !== null

  const buildRequest = (definition: AppJson) => {
    const isPod = isNew ? isPodDocument(definition) : cluster.pods.includes(idToUpdate)
    if (isPod) return { ...podRequest(definition, idToUpdate, force), framework }
    if (isNew) return { do: 'submitApp', framework, app: definition } as const
    // Marathon keeps the old value of a key that an update omits, so a key that the user removed must be reset.
    const update = withDefaultsForRemovedKeys(page.store.getState(), idToUpdate, definition)
    return { do: 'updateApp', framework, app: update, ...(force ? { force } : {}) } as const
  }
  /** Sends the request, even one that Marathon will refuse, and closes the dialog. */
  const send = (): void => {
    if (!parsed.doc || !performUserAction(page, words, buildRequest(parsed.doc))) return
    // A refused text is kept as a draft, so that it can be corrected.
    if (isAccepted) draft.clear()
    closeDialog(page.panels)
    // During a guided lesson, playback resumes; it pauses by itself at the lesson's next step.
    if (isAccepted && page.panels.getState().lesson !== null) page.intents.setPlaying(true)
  }
  return { ...draft, isNew, parsed, framework, setFramework, force, setForce, cluster, response, isAccepted, send }
}
