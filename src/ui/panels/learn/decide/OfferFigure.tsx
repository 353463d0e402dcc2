/**
 * An offer drawn to scale: CPUs are the width, memory is the height. Each launched app uses up some of both, so the
 * apps lie corner to corner along the diagonal, and the rectangle after the last app is what stays free.
 */
import { type LaunchedApps, type OfferChoice, leftoverResources, type WaitingApp } from '#views/decide/offerChoice.ts'
import type { CpusAndMemory } from '#narration/launchSteps/amount.ts'
import { type CSSProperties, type ReactNode, type Ref, useLayoutEffect, useRef } from 'react'
import { useApp } from '../../../widgets/context.ts'
import styles from './decide.module.css'
import { useDecideWords } from './decideWords.ts'
import { useOwnerColor } from './useOwnerColor.ts'

/** Same duration as `--time-moderate-1` in the theme. */
const SNAP_MS = 150

const MB_PER_GB = 1024
/** Lower bounds that keep the scale finite. */
const MIN_CPUS = 0.1
const MIN_GB = 0.05

/** CSS properties with the width and height of an amount. */
export function amountSizeStyle({ cpus, memMb }: CpusAndMemory): CSSProperties {
  return { '--cpus': cpus, '--gb': memMb / MB_PER_GB } as CSSProperties
}

/** CSS properties from which the style sheet computes the scale: the offer (`room`) and the waiting apps. */
export function offerScaleStyle({ offered, waiting }: OfferChoice): CSSProperties {
  const allCpus = waiting.reduce((sum, { cpus }) => sum + cpus, 0)
  return {
    '--room-cpus': Math.max(offered.cpus, MIN_CPUS),
    '--room-gb': Math.max(offered.memMb / MB_PER_GB, MIN_GB),
    '--sum-cpus': Math.max(allCpus, MIN_CPUS),
    '--most-cpus': Math.max(...waiting.map(({ cpus }) => cpus), MIN_CPUS),
    '--most-gb': Math.max(...waiting.map(({ memMb }) => memMb / MB_PER_GB), MIN_GB),
  } as CSSProperties
}

interface AppRectProps {
  readonly app: WaitingApp
  readonly color: CSSProperties
  /** Resources used by the apps placed before it. */
  readonly usedBefore: CpusAndMemory
  /** Position at which the block was dropped; null if it was clicked. */
  readonly dropRect: DOMRect | null
}

/** An app in the offer. It moves from the drop position into its corner. */
function AppRect({ app, color, usedBefore, dropRect }: AppRectProps): ReactNode {
  const { amount } = useDecideWords()
  const { reducedMotion } = useApp()
  const block = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const element = block.current
    if (!element || !dropRect || reducedMotion()) return
    const { left, top } = element.getBoundingClientRect()
    const start = { translate: `${dropRect.left - left}px ${dropRect.top - top}px` }
    element.animate([start, { translate: '0 0' }], { duration: SNAP_MS, easing: 'ease-out' })
  }, [dropRect, reducedMotion])
  const place = { '--x': usedBefore.cpus, '--y': usedBefore.memMb / MB_PER_GB } as CSSProperties
  return (
    <div ref={block} className={styles.placed} style={{ ...amountSizeStyle(app), ...place, ...color }}>
      <span className={styles.label}>
        <b>{app.id}</b>
        <small>{amount(app)}</small>
      </span>
    </div>
  )
}

function usedBy(choice: OfferChoice, launch: LaunchedApps): CpusAndMemory {
  const leftover = leftoverResources(choice, launch)
  return { cpus: choice.offered.cpus - leftover.cpus, memMb: choice.offered.memMb - leftover.memMb }
}

interface OfferFigureProps {
  /** The offered resources and the apps that wait for them. */
  readonly choice: OfferChoice
  /** Ids of the apps placed in the offer, in order. */
  readonly launch: LaunchedApps
  /** Drop positions of dragged apps, by id. */
  readonly drops?: ReadonlyMap<string, DOMRect>
  readonly ref?: Ref<HTMLElement>
  readonly label: string
}

export function OfferFigure({ choice, launch, drops, ref, label }: OfferFigureProps): ReactNode {
  const words = useDecideWords()
  const { t } = words
  const { framework, offered, waiting } = choice
  const colorOf = useOwnerColor()
  const leftover = leftoverResources(choice, launch)
  return (
    <figure
      ref={ref}
      className={styles.offer}
      style={{ ...amountSizeStyle(offered), ...colorOf({ framework, app: null }) }}
      aria-label={label}
    >
      {leftover.cpus > 0 && leftover.memMb > 0 ? (
        <div className={styles.rest} style={amountSizeStyle(leftover)}>
          <span className={styles.label}>
            <b>{t('free')}</b>
            <small>{words.amount(leftover)}</small>
          </span>
        </div>
      ) : null}
      {launch.map((id, n) => {
        const app = waiting.find((candidate) => candidate.id === id)
        const usedBefore = usedBy(choice, launch.slice(0, n))
        return (
          app && (
            <AppRect
              key={`${id} ${n}`}
              app={app}
              color={colorOf({ framework, app: id })}
              usedBefore={usedBefore}
              dropRect={drops?.get(id) ?? null}
            />
          )
        )
      })}
    </figure>
  )
}

/** The offer after an answer, on a card with a title. */
export function OfferCard({ title, ...figure }: OfferFigureProps & { readonly title: string }): ReactNode {
  return (
    <div className={styles.question} style={offerScaleStyle(figure.choice)}>
      <div className={styles.card}>
        <h3>{title}</h3>
        <OfferFigure {...figure} />
      </div>
    </div>
  )
}
