/**
 * The offer drawn to scale, with cpus and memory as the two dimensions. Placed apps use up both; only the white corner
 * stays free.
 */
import { type OfferChoice, restOf } from '#derive/decide/offerChoice.ts'
import type { Amount } from '#derive/story/amount.ts'
import { type CSSProperties, type ReactNode, type Ref, useLayoutEffect, useRef } from 'react'
import { useApp } from '../../../widgets/context.ts'
import styles from './decide.module.css'
import { type DecideWords, useDecideWords } from './decideWords.ts'

/** Same duration as `--time-moderate-1` in the theme. */
const SNAP_MS = 150

const GB = 1024

/** CSS properties with the width and height of an amount. */
export function sizeOf({ cpus, memMb }: Amount): CSSProperties {
  return { '--cpus': cpus, '--gb': memMb / GB } as CSSProperties
}

interface PlacedProps {
  readonly id: string
  readonly amount: Amount
  /** Resources used by the apps placed before it. */
  readonly before: Amount
  /** Position at which the block was dropped; null if it was clicked. */
  readonly from: DOMRect | null
  readonly text: string
}

/** An app in the offer. It moves from the drop position into its corner. */
function Placed({ id, amount, before, from, text }: PlacedProps): ReactNode {
  const { reducedMotion } = useApp()
  const block = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const element = block.current
    if (!element || !from || reducedMotion()) return
    const { left, top } = element.getBoundingClientRect()
    const start = { translate: `${from.left - left}px ${from.top - top}px` }
    element.animate([start, { translate: '0 0' }], { duration: SNAP_MS, easing: 'ease-out' })
  }, [from, reducedMotion])
  const place = { '--x': before.cpus, '--y': before.memMb / GB } as CSSProperties
  return (
    <div ref={block} className={styles.placed} style={{ ...sizeOf(amount), ...place }}>
      <span className={styles.label}>
        <b>{id}</b>
        <small>{text}</small>
      </span>
    </div>
  )
}

function takenBy({ tell, list }: DecideWords, launch: readonly string[]): string {
  return launch.length > 2 ? tell('takes.many', { count: launch.length }) : list(launch)
}

interface OfferFigureProps {
  readonly choice: OfferChoice
  readonly launch: readonly string[]
  /** Drop positions of dragged apps, by id. */
  readonly drops?: ReadonlyMap<string, DOMRect>
  readonly ref?: Ref<HTMLElement>
  readonly label: string
}

export function OfferFigure({ choice, launch, drops, ref, label }: OfferFigureProps): ReactNode {
  const words = useDecideWords()
  const { tell } = words
  const { room, waiting } = choice
  const rest = restOf(choice, launch)
  const taken = { cpus: room.cpus - rest.cpus, memMb: room.memMb - rest.memMb }
  const placed = launch.flatMap((id, n) => {
    const amount = waiting.find((one) => one.id === id)
    if (!amount) return []
    const left = restOf(choice, launch.slice(0, n))
    const before = { cpus: room.cpus - left.cpus, memMb: room.memMb - left.memMb }
    return [{ id, amount, before, key: `${id} ${n}` }]
  })
  const taking = { count: launch.length, apps: takenBy(words, launch) }
  const hasRest = rest.cpus > 0 && rest.memMb > 0
  return (
    <figure
      ref={ref}
      className={styles.offer}
      style={sizeOf(room)}
      aria-label={label}
      data-free={launch.length === 0 || undefined}
    >
      {launch.length === 0 ? null : (
        <>
          <span className={styles.takes} style={{ ...sizeOf({ cpus: taken.cpus, memMb: rest.memMb }) }} data-at="top">
            <span>{tell('takesCpus', taking)}</span>
          </span>
          <span className={styles.takes} style={{ ...sizeOf({ cpus: rest.cpus, memMb: taken.memMb }) }} data-at="side">
            <span>{tell('takesMemory', taking)}</span>
          </span>
          {hasRest ? (
            <div className={styles.rest} style={sizeOf(rest)}>
              <span className={styles.label}>
                <b>{tell('left')}</b>
                <small>{words.amount(rest)}</small>
              </span>
            </div>
          ) : null}
        </>
      )}
      {placed.map(({ id, amount, before, key }) => (
        <Placed
          key={key}
          id={id}
          amount={amount}
          before={before}
          from={drops?.get(id) ?? null}
          text={words.amount(amount)}
        />
      ))}
    </figure>
  )
}
