/** The `force` option of the dialog that updates an app or pod. */
import { isUnsafeToOverride } from '#derive/cluster/deployments.ts'
import type { ClusterView } from '#model/marathon/answer.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { playbackMoment } from '#store/session/session.ts'
import { useState } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useSession } from '../../../widgets/context.ts'
import { findAppAtCursor } from './documents.ts'
import { changesNothing, isNewVersion, type PredictedResponse } from './predictResponse.ts'

interface Update {
  readonly framework: string
  /** Null for a new app. */
  readonly id: string | null
  readonly response: PredictedResponse
  readonly cluster: ClusterView
}

/** Follows the run, as a deployment may begin or end while the dialog is open. */
export function useForce({ framework, id, response, cluster }: Update, earlierForce: boolean | undefined) {
  const page = useApp()
  const edited = useEditedAction()
  const [chosen, setForce] = useState(earlierForce)
  const request = { isNewVersion: id !== null && isNewVersion(response, cluster, id) }
  const lock = useSession(() => {
    const session = edited?.session ?? sessionForAction(page)
    const app = id === null ? undefined : findAppAtCursor(session, id, framework)
    if (!app || app.point.deployments.length === 0) return 'none'
    return isUnsafeToOverride(playbackMoment(session), app, request) ? 'unsafe' : 'safe'
  })
  const force = chosen ?? lock === 'safe'
  const changesApp = id !== null && response.app !== null && !changesNothing(response, cluster, id)
  // An earlier request may be saved even if Marathon refuses it.
  const isLocked = lock !== 'none' && !force && changesApp && !edited
  return { force, setForce, isUnsafeToOverride: lock === 'unsafe', isLocked }
}
