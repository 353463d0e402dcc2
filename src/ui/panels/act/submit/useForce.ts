/** The `force` option of the dialog that updates an app or pod. */
import { decideForceAlone } from '#narration/cluster/force.ts'
import { isForced } from '#model/marathon/appRequest.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { playbackMoment } from '#store/session/session.ts'
import { useState } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useSession } from '../../../widgets/context.ts'

/** Follows the run, as a deployment may begin or end while the dialog is open. */
export function useForce(request: ActionDraft, changesApp: boolean) {
  const page = useApp()
  const edited = useEditedAction()
  const [chosen, setForce] = useState(edited ? isForced(edited.draft) : undefined)
  const lock = useSession(() => {
    const { isLocked, abandons } = decideForceAlone(playbackMoment(edited?.session ?? sessionForAction(page)), request)
    if (!isLocked) return 'none'
    return abandons === null ? 'safe' : 'unsafe'
  })
  const force = chosen ?? lock === 'safe'
  // An earlier request may be saved even if Marathon refuses it.
  const isLocked = lock !== 'none' && !force && changesApp && !edited
  return { force, setForce, isUnsafeToOverride: lock === 'unsafe', isLocked }
}
