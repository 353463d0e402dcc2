/** The user's choice between redacted and original values, which holds until the dialog is closed. */
import { redactForSharing } from '#content/scenarios/redaction.ts'
import type { Redacted } from '#model/secrets/redact.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { useState } from 'react'

export interface Sharing {
  /** One for each document that a link contains, the current one first. */
  readonly redacted: readonly Redacted[]
  /** Whether there is anything to tell: false for a built-in scenario. */
  readonly isSensitive: boolean
  readonly isOriginal: boolean
  readonly onOriginal: (isOriginal: boolean) => void
}

/** `isPrivate`: whether the documents were imported, and so name real hosts and apps. */
export function useSharing(documents: readonly ScenarioDocument[], isPrivate: boolean): Sharing {
  const [isOriginal, onOriginal] = useState(false)
  const redacted = documents.map(redactForSharing)
  const isSensitive = redacted.some(({ replaced }) => replaced.length > 0) || isPrivate
  return { redacted, isSensitive, isOriginal, onOriginal }
}
