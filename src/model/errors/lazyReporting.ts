/**
 * Replaces `reporting.ts` in the built page, so that a valid link does not wait for it (`tools/errorReporting.mjs`).
 * Until that module is loaded, the parser rejects the same input, but an error's message is only its code.
 */
import type * as Reporting from './reporting.ts'

export let ENGLISH_ERRORS: Partial<typeof Reporting.ENGLISH_ERRORS> = {}
export let closestName: typeof Reporting.closestName = () => null
export let jsonSyntaxError: typeof Reporting.jsonSyntaxError = () => null

/** Called by `reporting.ts` when it is loaded. */
export function install(loaded: typeof Reporting): void {
  ENGLISH_ERRORS = loaded.ENGLISH_ERRORS
  closestName = loaded.closestName
  jsonSyntaxError = loaded.jsonSyntaxError
}
