/** State of the submit dialog: the JSON text of an app or pod, Marathon's predicted response to it, and sending it. */
import { EMPTY_CLUSTER } from '#model/marathon/answer.ts'
import { isPodDocument, podRequest } from '#model/marathon/podDocument.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { useMemo, useState } from 'react'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { type Draft, useDraft } from '../../../widgets/useDraft.ts'
import { performUserAction } from '../../../acting/perform.ts'
import type { AppJson } from './appForm.ts'
import { findAppAtCursor, appUpdateText, newAppText, isDeploying, withDefaultsForRemovedKeys } from './documents.ts'
import {
  type MarathonClusterView,
  marathonViewAtCursor,
  predictResponse,
  parseAppJson,
  type PredictedResponse,
} from './predictResponse.ts'

export interface AppDraft extends Draft {
  readonly isNew: boolean
  /** The text as a JSON object (`doc`), or its syntax error. */
  readonly parsed: ReturnType<typeof parseAppJson>
  /** Id of the Marathon that gets the request. */
  readonly framework: string
  readonly setFramework: (id: string) => void
  readonly force: boolean
  readonly setForce: (force: boolean) => void
  readonly cluster: MarathonClusterView
  readonly response: PredictedResponse
  /** Sends the request, even one that Marathon will refuse, and closes the dialog. */
  readonly send: () => void
}

export const isAccepted = ({ status }: PredictedResponse): boolean => status < 300

export function useAppDraft(idToUpdate: string | null): AppDraft {
  const app = useApp()
  const words = useWords()
  const session = app.store.getState()
  const isNew = idToUpdate === null
  const [framework, setFramework] = useState(() => {
    const existing = isNew ? undefined : findAppAtCursor(session, idToUpdate)
    return existing?.framework ?? frameworksOf(currentBranch(session).scenario, 'marathon')[0] ?? ''
  })
  const [force, setForce] = useState(() => !isNew && isDeploying(session, idToUpdate))
  const draft = useDraft(isNew ? 'submit' : `update ${idToUpdate}`, () =>
    isNew ? newAppText(session) : appUpdateText(session, idToUpdate),
  )
  const parsed = parseAppJson(draft.text)
  // The dialog can change the cluster's settings, so the view is recomputed when the scenario changes.
  const scenarioDocument = useBranch((branch) => branch.document)
  const cluster = useMemo(
    () => (scenarioDocument ? marathonViewAtCursor(app.store.getState(), framework) : EMPTY_CLUSTER),
    [app, framework, scenarioDocument],
  )
  const response = useMemo(() => predictResponse(draft.text, cluster, idToUpdate), [draft.text, cluster, idToUpdate])

  const buildRequest = (definition: AppJson) => {
    const isPod = isNew ? isPodDocument(definition) : cluster.pods.includes(idToUpdate)
    if (isPod) return { ...podRequest(definition, idToUpdate, force), framework }
    if (isNew) return { do: 'submitApp', framework, app: definition } as const
    const update = withDefaultsForRemovedKeys(app.store.getState(), idToUpdate, definition)
    return { do: 'updateApp', framework, app: update, ...(force ? { force } : {}) } as const
  }
  const send = (): void => {
    if (!parsed.doc || !performUserAction(app, words, buildRequest(parsed.doc))) return
    // A refused text is kept as a draft, so that it can be corrected.
    if (isAccepted(response)) draft.clear()
    closeDialog(app.panels)
    // In a lesson, playing pauses at its next step.
    if (isAccepted(response) && app.panels.getState().lesson !== null) app.intents.setPlaying(true)
  }
  return { ...draft, isNew, parsed, framework, setFramework, force, setForce, cluster, response, send }
}
