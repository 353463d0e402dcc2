/** Converts the playback position and the view settings to the query parameters of a link, and back. */
import type { Params } from './fragment.ts'
import { type LinkPosition, type LinkProblem, type LinkView, UNTIMED } from './types.ts'
import { linkProblem } from './pack.ts'

const MAX_VALUE_LENGTH = 2000
const BAD_POSITION = 'the moment that this link names cannot be read; the run opens at its start'

/** Converts values to strings and drops the undefined ones. */
export function paramsOf(values: Readonly<Record<string, string | number | undefined>>): Params {
  return Object.fromEntries(
    Object.entries(values).flatMap(([key, value]) => (value === undefined ? [] : [[key, String(value)]])),
  )
}

/**
 * A position is one record of the simulated run, and the parameter `at` is its index (ordinal). Whoever opens the link
 * simulates the run again, and a newer release may number the records differently. So the link also has:
 * - `k`: a checksum of all records up to this one, which shows whether the run has changed;
 * - `t`, `n` and `r`: the record's time in ms, name and type, by which it can be found again.
 *
 * A link written by hand may have only the index. Its time is then `UNTIMED`.
 */
export function positionParams(position: LinkPosition): Params {
  const { ordinal, name, type, checksum, afterMs } = position
  if (ordinal < 0) return { at: 'start' }
  const timeMs = position.at === UNTIMED ? undefined : position.at // Unlike the URL's `at`, this field is a time.
  return paramsOf({ at: ordinal, t: timeMs, n: name || undefined, r: type, k: checksum ?? undefined, after: afterMs })
}

function parseWholeNumber(text: string | undefined): number | null {
  return text !== undefined && /^\d{1,12}$/.test(text) ? Number(text) : null
}

/** Null if the link names no record, or an invalid one, which is appended to `problems`. */
export function readPosition(params: Params, problems: LinkProblem[]): LinkPosition | null {
  const { at: ordinalText, t: timeText, n: name = '', r: type = '', k: checksum = '' } = params
  if (ordinalText === undefined && timeText === undefined) return null
  if (ordinalText === 'start') return { ordinal: -1, at: UNTIMED, name: '', checksum: null }
  const afterMs = parseWholeNumber(params['after'])
  const ordinal = parseWholeNumber(ordinalText)
  const timeMs = timeText === undefined ? UNTIMED : parseWholeNumber(timeText)
  if (ordinal === null || timeMs === null || name.length > MAX_VALUE_LENGTH) {
    problems.push(linkProblem('position', ordinalText ?? '', BAD_POSITION))
    return null
  }
  return {
    ordinal,
    at: timeMs,
    name,
    ...(afterMs !== null && { afterMs }),
    ...(/^[a-zA-Z]{1,40}$/.test(type) && { type }),
    checksum: /^[0-9a-f]{8}$/.test(checksum) ? checksum : null,
  }
}

/**
 * `view` is the kind of diagram, `depth` its level of detail (1 to 3), and `hidden` lists its hidden lanes. `follow` is
 * `all` if it shows the messages of all app instances instead of one. `markers` are the user's encoded bookmarks.
 */
export function viewParams(settings: LinkView): Params {
  const { depth, lang, view, timeScale, selection, hidden = [], follow, markers, panel, open } = settings
  const hide = hidden.length === 0 ? undefined : hidden.join(',')
  return paramsOf({
    panel,
    open,
    depth,
    lang,
    view,
    ts: timeScale,
    sel: selection,
    hide,
    follow,
    m: markers || undefined,
  })
}

/** The inverse of `viewParams`; appends invalid values to `problems`. */
export function readView(params: Params, problems: LinkProblem[]): LinkView {
  const { depth, lang, view, ts: timeScale, sel: selection, hide, follow, m: markers, panel, open } = params
  const isValidDepth = depth === '1' || depth === '2' || depth === '3'
  if (depth !== undefined && !isValidDepth)
    problems.push(linkProblem('view', 'depth', `there is no depth "${depth.slice(0, 20)}"`))
  const textSettings: Record<string, string> = {}
  for (const [name, value = ''] of Object.entries({ lang, view, timeScale, selection, follow, markers, panel, open })) {
    if (value.length > MAX_VALUE_LENGTH)
      problems.push(linkProblem('view', name, `the ${name} in this link is too long`))
    else if (value !== '') textSettings[name] = value
  }
  return {
    ...(isValidDepth ? { depth: Number(depth) as 1 | 2 | 3 } : {}),
    ...textSettings,
    ...(hide ? { hidden: hide.slice(0, MAX_VALUE_LENGTH).split(',') } : {}),
  }
}
