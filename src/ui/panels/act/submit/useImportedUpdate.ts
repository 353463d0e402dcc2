/** A refused import is corrected in the dialog for a new app. Like an accepted import, it may update an existing one. */
import type { ClusterView } from '#model/marathon/answer.ts'
import { canonicalPath } from '#model/marathon/ids.ts'
import { isPodDocument } from '#model/marathon/podDocument.ts'
import { importPlanStore } from '#store/links/importPlan.ts'
import { useState } from 'react'
import type { AppJson } from './appForm.ts'
import { parseAppJson } from './predictResponse.ts'

const idOf = (doc: AppJson | null): string | null => (typeof doc?.['id'] === 'string' ? canonicalPath(doc['id']) : null)

/** The id also matches a correction that was begun before the dialog was last closed. */
function isRefusedImport(draft: string): boolean {
  const draftId = idOf(parseAppJson(draft).doc)
  const { refused, correctedId } = importPlanStore.getState()
  return (
    (draftId !== null && draftId === correctedId) || refused.some(({ id, text }) => text === draft || id === draftId)
  )
}

/** The id of the app or pod that `doc` updates, or null. `storedDraft`: the saved text of the dialog for a new app. */
export function useImportedUpdate(storedDraft: string | undefined, doc: AppJson | null, cluster: ClusterView) {
  const [isImport] = useState(() => storedDraft !== undefined && isRefusedImport(storedDraft))
  if (!isImport) return null
  const existingIds = isPodDocument(doc) ? cluster.pods : cluster.apps.map(({ id }) => id)
  return existingIds.find((id) => id === idOf(doc)) ?? null
}
