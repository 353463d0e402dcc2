/**
 * Quotes lines of a real cluster's log for display: masks credentials, and shortens a line without losing the error.
 */
import type { LogLine } from '#features/logs/model/report.ts'
import { maskCredentials } from '#model/secrets/mask.ts'

const MAX_QUOTE = 320
/** Characters kept from the start of an overlong quote, which tells what failed. The rest comes from its end. */
const QUOTE_HEAD = 100

/** The executor prints `docker run` with the task's whole environment. This matches each `-e NAME=value`. */
const VARIABLE = /( (?:-e|--env) "?[\w.-]+=).*?(?= --?[a-z]|$|': )/g
/** Matches `password=abc` and `"token": "abc"`, also with escaped quotes. The group is what precedes the value. */
const SECRET = /((?:password|passwd|secret|token|api[_-]?key)\w{0,20}\\?"?(?:=|": ?\\?"|\\": ?\\"))[^\s"'&,;\\]+/gi

/** What follows the message: ` (mesosphere.marathon.Class:thread)`, or `","stream":"stderr"}` in a JSON log. */
const LOGGER_OR_JSON_FIELDS = /\s*\((?:mesosphere|akka|org|com)\.[^)]*\)?\s*$|(?:\\n)?","\w+":.*$/
/** ` : id { value: … }` after a closing parenthesis. */
const PROTOBUF_DUMP = /(?<=\)) : id \{.*/
/** What glog prints after the message of an abort. */
const STACK_TRACE = /(?<=.)\*\*\* Aborted at .*/
const HEALTH_FLAG = /,? healthy: \w*\)$/ // Marathon ends a status message with `, healthy: false)`.
/** `'docker run ARGUMENTS': exit`. The groups are the texts before and after the arguments. */
const DOCKER_RUN = /('docker (?:-H \S+ )?run ).*(': exit)/

export function maskLogSecrets(text: string): string {
  return maskCredentials(text).replace(VARIABLE, '$1…').replace(SECRET, '$1…')
}

/** The words of a line from an offset on, without the logger's name and what else follows the message. */
export function quoteLogLine({ line: { text }, offset }: { readonly line: LogLine; readonly offset: number }): string {
  // The offset may lie inside a word; we go back to that word's start.
  const start = text.slice(0, offset).search(/\w{0,20}$/)
  const message = maskLogSecrets(text.slice(start))
    .replace(LOGGER_OR_JSON_FIELDS, '')
    .replace(PROTOBUF_DUMP, '')
    .replace(STACK_TRACE, '')
    .replace(HEALTH_FLAG, '')
    .replace(DOCKER_RUN, '$1…$2')
    .trim()
  const quote = endsWithUnpairedMark(message) ? message.slice(0, -1) : message
  const tailLength = MAX_QUOTE - QUOTE_HEAD
  return quote.length > MAX_QUOTE ? `${quote.slice(0, QUOTE_HEAD)} … ${quote.slice(-tailLength)}` : quote
}

/** A quote that starts inside parentheses or single quotes has only their closing mark. */
function endsWithUnpairedMark(text: string): boolean {
  const count = (mark: string): number => text.split(mark).length - 1
  if (text.endsWith(')')) return count(')') > count('(')
  return text.endsWith("'") && count("'") % 2 === 1
}
