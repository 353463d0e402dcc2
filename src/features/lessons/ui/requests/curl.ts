/** Writes a lesson's request as a command for a POSIX shell. `$MARATHON` is Marathon's address. */
import type { LessonRequest } from '#model/lesson/document.ts'
import { shellWord } from '#ui/panels/share/dialog/curl.ts'
import { visibleJson } from './jsonLines.ts'

function percentEncoded(text: string): string {
  const bytes = [...new TextEncoder().encode(text)]
  return bytes.map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, '0')}`).join('')
}

/** Has no character that is special to curl, or to a shell between double quotes. */
function urlOf({ path, query }: LessonRequest): string {
  const search = new URLSearchParams(query).toString()
  return `"$MARATHON${path.replace(/[^\w/.:*-]+/g, percentEncoded)}${search && `?${search}`}"`
}

export function commandOf(request: LessonRequest): string {
  const { method = 'GET', body } = request
  if (method === 'GET') return `curl ${urlOf(request)}`
  const command = `curl -X ${method} ${urlOf(request)}`
  return body ? `${command} -H 'Content-Type: application/json' -d ${shellWord(visibleJson(body))}` : command
}
