/** Shows the remark on the last edit until the user moves on, or edits something else. */
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { useApp } from '../widgets/context.ts'
import { lastEditStore } from './lastEdit.ts'
import { EditRemark } from './EditRemark.tsx'

export function EditRemarkSlot(): ReactNode {
  const edit = useStore(lastEditStore)
  const isCurrent = useStore(
    useApp().store,
    (session) => session.cursor.at === edit?.before.atMs && currentBranch(session).document === edit.document,
  )
  return edit && isCurrent ? <EditRemark edit={edit} /> : null
}
