/** Translates the errors of the parsers. */
import type { CodedError } from '#model/errors/coded.ts'
import { errorText } from '#model/errors/text.ts'
import type { Words } from './words.ts'

/** An error without a code, such as one of Marathon's own, has only its English message. */
export interface TranslatableError {
  readonly message: string
  readonly cause?: CodedError | undefined
}

export function translatedError({ maybe }: Pick<Words, 'maybe'>, { message, cause }: TranslatableError): string {
  return cause ? errorText(cause, (key, params) => maybe(key, params, message)) : message
}
