/** One machine as a line of states. It opens the machine's chart. */
import { sameJson } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import { stateMeaning } from '#derive/charts/meanings.ts'
import { NOT_BEGUN, type Strip, type StripStop, VANISHED } from '#derive/charts/strips.ts'
import { openStateChart } from '#store/session/machineChoice.ts'
import { type CSSProperties, memo, type ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { componentName, shortTaskId, stateText } from '../../../widgets/names.ts'
import { textWidth } from '../../../widgets/textWidth.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from './strips.module.css'

const LINE_WIDTH = 272
const DOT_WIDTH = 12

/** A long name keeps its end, which tells the instances of an app apart. */
const instanceName = (id: string): string => shortTaskId(id).replace(/^.{2,}(.{11})$/, '…$1')

type NamedStop = StripStop & { readonly name: string; readonly meaning: string }

function describe(words: Words, { kind, subject, keeper }: Strip, state: string) {
  const { t } = words.with('machine')
  const isItself = subject === 'itself'
  if (state === NOT_BEGUN)
    return isItself
      ? { name: t('state.notStarted'), meaning: t('strip.unstarted') }
      : { name: t('strip.notYet'), meaning: t('strip.unheard') }
  if (state !== VANISHED) return { name: stateText(words, state), meaning: stateMeaning(words, kind, state) }
  if (!isItself) return { name: t('strip.notKept'), meaning: t('strip.forgotten') }
  const name = t(keeper.role === 'process' ? 'state.gone' : 'state.down')
  return { name, meaning: t('strip.ended') }
}

/** The stops whose names fit: first the current one, then failures and the last, then the nearest. */
function stopsWithLabel(stops: readonly NamedStop[]): ReadonlySet<NamedStop> {
  const current = stops.findIndex(({ phase }) => phase === 'current')
  const rankOf = (stop: NamedStop): number => {
    const distance = Math.abs(stops.indexOf(stop) - current)
    return stop.isTrouble || stop === stops.at(-1) ? distance / stops.length : distance
  }
  const labelled = new Set<NamedStop>()
  let room = LINE_WIDTH - stops.length * DOT_WIDTH
  for (const stop of stops.toSorted((a, b) => rankOf(a) - rankOf(b))) {
    room -= textWidth(stop.name)
    if (room >= 0 || stop.phase === 'current') labelled.add(stop)
  }
  return labelled
}

interface StripProps {
  readonly strip: Strip
  /** The instance to name, if any. */
  readonly instance: string | null
  readonly isChanged: boolean
}

function UnmemoizedStrip({ strip, instance, isChanged }: StripProps): ReactNode {
  const words = useWords('machine')
  const { t } = words
  const ownerColor = useOwnerColor()
  const { id, keeper, subject } = strip
  const stops = strip.stops.map((stop) => ({ ...stop, ...describe(words, strip, stop.state) }))
  const labelled = stopsWithLabel(stops)
  const current = stops.find(({ phase }) => phase === 'current') as NamedStop
  const color =
    keeper.role === 'scheduler'
      ? ownerColor({ framework: keeper.component, app: null })
      : `var(--lane-${keeper.role}, var(--lane-executor))`
  return (
    <button
      type="button"
      className={styles.strip}
      style={{ '--keeper': color } as CSSProperties}
      data-machine-row={id ?? undefined}
      data-state={strip.state}
      data-changed={isChanged || undefined}
      disabled={id === null}
      onClick={() => id !== null && openStateChart(id)}
    >
      <span className={styles.head}>
        <b>{keeper.component === undefined ? t(`keeper.${keeper.role}`) : componentName(words, keeper.component)}</b>{' '}
        <span>{[t(`strip.${subject}`), ...(instance === null ? [] : [instanceName(instance)])].join(' ')}</span>{' '}
        {id === null ? null : <span className={styles.chart}>{`${t('strip.chart')} ›`}</span>}
      </span>
      <span className={styles.line}>
        {stops.map((stop, n) => (
          <span
            key={`${n} ${stop.state}`}
            data-stop={stop.phase}
            data-begun={stop.state !== NOT_BEGUN}
            data-failure={stop.isTrouble || undefined}
            data-tip={stop.name + words.colon + stop.meaning}
            aria-hidden={stop !== current}
          >
            {labelled.has(stop) ? stop.name : null}
          </span>
        ))}
      </span>
      <span className={styles.meaning}>{current.meaning}</span>
      {isChanged ? <span className="unseen">{t('strip.changed')}</span> : null}
    </button>
  )
}

/** Most steps change at most one strip. */
export const StripButton = memo(UnmemoizedStrip, sameJson)
