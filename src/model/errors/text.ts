/** Formats a coded error. Separate from `coded.ts` to keep the English texts out of the landing page's bundle. */
import { type CodedError, fillIn } from './coded.ts'
import { ENGLISH_ERRORS } from './english.ts'

type Fill = (key: keyof typeof ENGLISH_ERRORS, params: Readonly<Record<string, string>>) => string

const fillEnglish: Fill = (key, params) => fillIn(ENGLISH_ERRORS[key], params)

/** The text of an error: in English, or in the language that `fill` writes. */
export function errorText({ code, params }: CodedError, fill: Fill = fillEnglish): string {
  const texts = Object.entries(params).map(([name, value]) => [
    name,
    typeof value === 'object' ? errorText(value, fill) : String(value),
  ])
  return fill(`error.${code}`, Object.fromEntries(texts))
}

/**
 * Adds the English `message` of an error to `fields`, and the error as `cause`. Like the `cause` of an `Error` it is
 * not enumerable, which keeps it out of the JSON that programs read.
 */
export function withError<T extends object>(
  fields: T,
  cause: CodedError,
): T & { readonly message: string; readonly cause?: CodedError } {
  return Object.defineProperty({ ...fields, message: errorText(cause) }, 'cause', { value: cause })
}
