/** Translates the errors found in a user's document. */
import { type TranslatableError, translatedError } from '#content/locales/errorText.ts'
import { useWords } from './context.ts'

export type IssueText = (issue: TranslatableError) => string

export function useIssueText(): IssueText {
  const words = useWords()
  return (issue) => translatedError(words, issue)
}
