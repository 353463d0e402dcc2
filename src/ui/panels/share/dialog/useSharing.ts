/** The user's choice between redacted and original values, which holds until the dialog is closed. */
import { redactForSharing } from '#content/scenarios/redaction.ts'
import type { Redacted } from '#model/secrets/redact.ts'
import { isPrivate, linkedDocuments } from '#store/links/privacy.ts'
import type { Session } from '#store/session/session.ts'
import { useState } from 'react'

export interface Sharing {
  /** One for each document that a link contains, the current one first. */
  readonly redacted: readonly Redacted[]
  /** Whether there is anything to tell: false for a built-in scenario. */
  readonly isSensitive: boolean
  readonly isOriginal: boolean
  readonly onOriginal: (isOriginal: boolean) => void
}

export function useSharing(session: Session): Sharing {
  const [isOriginal, onOriginal] = useState(false)
  const redacted = linkedDocuments(session).map(redactForSharing)
  const isSensitive = redacted.some(({ replaced }) => replaced.length > 0) || isPrivate(session)
  return { redacted, isSensitive, isOriginal, onOriginal }
}
