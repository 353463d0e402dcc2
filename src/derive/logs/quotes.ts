/**
 * Quotes lines of a real cluster's log for display: masks credentials, and shortens a line without losing the error.
 */
import type { LogLine } from '#model/logs/report.ts'
import { maskCredentials } from '#model/secrets/mask.ts'

const MAX_QUOTE = 320
/** Characters kept from the start of an overlong quote, which tells what failed. The rest comes from its end. */
const QUOTE_HEAD = 100

/** The executor prints `docker run` with the task's whole environment. This matches each `-e NAME=value`. */
const VARIABLE = /( (?:-e|--env) "?[\w.-]+=).*?(?= --?[a-z]|$|': )/g
const SECRET = /((?:password|passwd|secret|token|api[_-]?key)\w{0,20}\\?"?(?:=|": ?\\?"|\\": ?\\"))[^\s"'&,;\\]+/gi

export function maskLogSecrets(text: string): string {
  return maskCredentials(text).replace(VARIABLE, '$1…').replace(SECRET, '$1…')
}

/** The words of a line from an offset on, without the logger's name and what else follows the message. */
export function quoteLogLine({ line: { text }, offset }: { readonly line: LogLine; readonly offset: number }): string {
  // The offset may lie inside a word; we go back to that word's start.
  const start = text.slice(0, offset).search(/\w{0,20}$/)
  // Strip in turn: a logger name or trailing JSON fields, a protobuf dump, the health flag, `docker run` arguments.
  const words = maskLogSecrets(text.slice(start))
    .replace(/\s*\((?:mesosphere|akka|org|com)\.[^)]*\)?\s*$|(?:\\n)?","\w+":.*$/, '')
    .replace(/(?<=\)) : id \{.*/, '')
    .replace(/,? healthy: \w*\)$/, '')
    .replace(/('docker (?:-H \S+ )?run ).*(': exit)/, '$1…$2')
    .trim()
  const count = (mark: string): number => words.split(mark).length - 1
  const endsWithStrayCloser = words.endsWith(')')
    ? count(')') > count('(')
    : words.endsWith("'") && count("'") % 2 === 1
  const quote = endsWithStrayCloser ? words.slice(0, -1) : words
  return quote.length > MAX_QUOTE ? `${quote.slice(0, QUOTE_HEAD)} … ${quote.slice(QUOTE_HEAD - MAX_QUOTE)}` : quote
}
