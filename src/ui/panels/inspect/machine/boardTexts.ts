/** The names and tooltips on the board. */
import type { Words } from '#content/locales/words.ts'
import { type BoardLine, type BoardStop, CHECK_KIND } from '#views/charts/board.ts'
import { stateMeaning } from '#views/charts/meanings.ts'
import { VANISHED } from '#views/charts/strips.ts'
import { ownerOf } from '#model/roles.ts'
import { componentName, stateText } from '../../../widgets/names.ts'
import { eventText } from './chartTexts.ts'
import { machineName } from './choices.ts'

/** A task's short name leaves out its container. */
const POD_CONTAINER = /\.instance-[0-9a-f-]{36}\.([a-z0-9-]+)/

export interface NamedStop extends BoardStop {
  readonly name: string
  readonly meaning: string
  /** What led into it. Empty for a machine's first state. */
  readonly event: string
}

/** Some states need a shorter or clearer name than in their chart. */
export function shortStateText(words: Words, kind: string, state: string): string {
  return words.with('board').maybe(`lineState.${kind} ${state.split('.').at(-1)}`, {}, stateText(words, state))
}

export function nameStop(words: Words, { id, kind }: BoardLine, stop: BoardStop): NamedStop {
  const { t, maybe } = words.with('machine')
  const { state, change } = stop
  if (kind === CHECK_KIND)
    return { ...stop, name: maybe(`check.${state}`, {}, ''), meaning: maybe(`checkTip.${state}`, {}, ''), event: '' }
  if (state === VANISHED)
    return ownerOf(id ?? '') === null
      ? { ...stop, name: t('state.gone'), meaning: t('strip.ended'), event: '' }
      : { ...stop, name: t('strip.notKept'), meaning: t('strip.forgotten'), event: '' }
  const hasEvent = change?.before && stop.phase !== 'ahead'
  const event = hasEvent
    ? words.with('board').maybe(`lineEvent.${kind} ${state}`, {}, eventText(words, change.event))
    : ''
  return { ...stop, name: shortStateText(words, kind, state), meaning: stateMeaning(words, kind, state), event }
}

/** A machine's name among others of its kind. */
export function fullLineName(words: Words, { id, kind, detail }: BoardLine): string {
  const { t } = words.with('board')
  const container = POD_CONTAINER.exec(id ?? '')?.[1]
  const name = componentName(words, id ?? '') + (container ? ` (${container})` : '')
  if (kind === 'master/offer' && detail) return t('board.offerOf', { name: detail })
  if (kind === 'updates/task') return t('name.updatesOf', { name })
  if (/\/(?:agent|framework|executor)$/.test(kind)) return t('board.recordOf', { name })
  return ownerOf(id ?? '') === null && !container ? machineName(words, id ?? '') : name
}

const keyOf = ({ kind, detail }: BoardLine): string =>
  kind === CHECK_KIND ? `${detail}` : kind.replace(/^\w+-executor$/, 'executor')

/** `isAmbiguous`: its kind does not tell it from the other lines. */
export function lineTexts(words: Words, line: BoardLine, isAmbiguous: boolean) {
  const { maybe } = words.with('board')
  const shortName = isAmbiguous ? '' : maybe(`machineLine.${keyOf(line)}`, {}, '')
  return {
    name: shortName || fullLineName(words, line),
    detail: shortName && line.kind !== CHECK_KIND ? line.detail : undefined,
    tip: maybe(`lineTip.${keyOf(line)}`, {}, ''),
  }
}
