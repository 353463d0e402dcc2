/** One machine as a line: who keeps it, its states as dots, and the current one. A click opens its chart. */
import { sameJson } from '#base/json.ts'
import type { Words } from '#content/locales/words.ts'
import { stateMeaning } from '#derive/charts/meanings.ts'
import { NOT_BEGUN, type Strip, type StripStop, VANISHED } from '#derive/charts/strips.ts'
import { openStateChart } from '#store/session/machineChoice.ts'
import { type CSSProperties, memo, type ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { componentName, shortTaskId, stateText } from '../../../widgets/names.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from './strips.module.css'

const STOP_WIDTH = 22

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

/** The states as dots on a line, which is squeezed if they are many. */
function Stops({ stops }: { readonly stops: readonly NamedStop[] }): ReactNode {
  const { colon } = useWords()
  const xOf = (n: number): string => `${(100 * (n + 0.5)) / stops.length}%`
  const looks = stops.map(({ phase, state, isTrouble }) => ({
    'data-stop': phase,
    'data-begun': state !== NOT_BEGUN,
    'data-failure': isTrouble || undefined,
  }))
  return (
    <svg className={styles.line} width={stops.length * STOP_WIDTH} aria-hidden data-picture>
      {looks.slice(1).map((look, n) => (
        // oxlint-disable-next-line react/no-array-index-key -- a state may repeat
        <line
          key={n}
          x1={xOf(n)}
          x2={xOf(n + 1)}
          y1="50%"
          y2="50%"
          data-to={look['data-failure'] ? 'failure' : look['data-stop']}
        />
      ))}
      {stops.map(({ state, phase, name, meaning }, n) => (
        <circle
          key={`${n} ${state}`}
          cx={xOf(n)}
          cy="50%"
          r={phase === 'current' ? 5.5 : 3.5}
          data-tip={name + colon + meaning}
          {...looks[n]}
        />
      ))}
    </svg>
  )
}

interface StripProps {
  readonly strip: Strip
  /** The instance to name, if any. */
  readonly instance: string | null
  readonly isChanged: boolean
  /** An open line also says what the machine tracks, and what its state means. */
  readonly isOpen: boolean
}

function UnmemoizedStrip({ strip, instance, isChanged, isOpen }: StripProps): ReactNode {
  const words = useWords('machine')
  const { t } = words
  const ownerColor = useOwnerColor()
  const { id, keeper, subject } = strip
  const stops = strip.stops.map((stop) => ({ ...stop, ...describe(words, strip, stop.state) }))
  const current = stops.find(({ phase }) => phase === 'current') as NamedStop
  const tracked = subject === 'itself' ? [] : [t(`strip.${subject}`), ...(instance ? [instanceName(instance)] : [])]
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
      data-open={isOpen || undefined}
      disabled={id === null}
      onClick={() => id !== null && openStateChart(id)}
    >
      <b className={styles.keeper}>
        {keeper.component === undefined ? t(`keeper.${keeper.role}`) : componentName(words, keeper.component)}
      </b>{' '}
      <Stops stops={stops} />
      <span
        className={styles.state}
        data-begun={current.state !== NOT_BEGUN}
        data-failure={current.isTrouble || undefined}
      >
        {current.name}
      </span>{' '}
      <span className={styles.meaning}>
        {tracked.length > 0 ? <i>{tracked.join(' ') + words.colon}</i> : null}
        {current.meaning}
      </span>
      {isChanged ? <span className="unseen">{t('strip.changed')}</span> : null}
    </button>
  )
}

/** Most steps change at most one strip. */
export const StripButton = memo(UnmemoizedStrip, sameJson)
