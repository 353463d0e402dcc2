/** Turns a form that makes an action into one that edits an earlier action. `EditActionDialog` provides it. */
import type { ActionDraft } from '#store/session/possible.ts'
import type { OnRefused } from '#store/session/refusal.ts'
import type { Session } from '#store/session/session.ts'
import { createContext, useContext } from 'react'

export interface EditedAction {
  readonly draft: ActionDraft
  /** With the cursor just before the action, so that the form checks against the cluster of that time. */
  readonly session: Session
  readonly title: string
  readonly saveLabel: string
  /** Whether the values are those of a framework, and so cannot go to another one. */
  readonly isOfFramework: boolean
  /** Replaces the action and closes the dialog. If that is refused, `onRefused` or else a notice says why. */
  readonly save: (draft: ActionDraft, onRefused?: OnRefused) => boolean
  /** Goes from a short form to the one with all fields. */
  readonly showAllFields: (draft: ActionDraft) => void
}

export const EditedActionContext = createContext<EditedAction | null>(null)

/** Null while the form makes a new action. */
export const useEditedAction = (): EditedAction | null => useContext(EditedActionContext)
