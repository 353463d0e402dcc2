/** The DRF picture: the order that the allocator used for the latest offer, and why its winner got it. */
import { agentViews, sumUsage } from '#derive/cluster/agents.ts'
import { latestOffer } from '#derive/drf/latest.ts'
import { orderAt } from '#derive/drf/order.ts'
import { pointOf } from '#derive/panels/seriesIndex.ts'
import type { WhyContext } from '#derive/why/moment.ts'
import { type QuotaPoint, quotaSeries } from '#model/trace/series.ts'
import { type ReactNode, useState } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { useSession } from '../../../widgets/context.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from '../cluster/cluster.module.css'
import { SceneView } from '../cluster/SceneView.tsx'
import { useShownMoment } from '../cluster/useCluster.ts'
import own from './drf.module.css'
import { verdictOf } from './drfText.ts'
import { orderScene, type OrderView } from './orderScene.ts'
import { PaperNote } from './PaperNote.tsx'
import { useDrfWords } from './useDrfWords.ts'

/** Offers and quotas as they were at an allocation run. */
function contextAt(moment: WhyContext, allocation: number): Pick<OrderView, 'offered' | 'quotaOf'> {
  const { trace } = moment
  const agents = agentViews({ ...moment, ordinal: allocation, at: trace.at[allocation] as number })
  const quotaOf = (role: string): QuotaPoint | null => {
    const series = trace.series.get(quotaSeries(role))
    return (series && pointOf<QuotaPoint>(trace, series, allocation)?.body) ?? null
  }
  return { offered: new Map(sumUsage(agents).offeredTo), quotaOf }
}

interface TurnsProps {
  readonly turn: number
  readonly count: number
  readonly onTurn: (turn: number) => void
}

/** Steps through the offers of one allocation run: the allocator sorts again for each agent. */
function Turns({ turn, count, onTurn }: TurnsProps): ReactNode {
  const { t } = useDrfWords()
  return (
    <div className={own.turns}>
      <p>{t('turn', { n: turn + 1, count })}</p>
      <IconButton icon="left" label={t('turn.previous')} onClick={() => onTurn((turn + count - 1) % count)} />
      <IconButton icon="right" label={t('turn.next')} onClick={() => onTurn((turn + 1) % count)} />
    </div>
  )
}

export function Order(): ReactNode {
  const words = useDrfWords()
  const { t } = words
  const color = useOwnerColor()
  const moment = useShownMoment()
  const selected = useSession(({ selection }) => (selection?.kind === 'record' ? selection.ordinal : Infinity))
  const ordinal = Math.min(moment.ordinal, selected)
  const [chosen, setChosen] = useState({ ordinal: -1, turn: 0 })
  const latest = latestOffer(moment.trace, ordinal)
  const turn = chosen.ordinal === ordinal ? chosen.turn : (latest?.turn ?? 0)
  const order = latest && orderAt(moment.trace, latest.allocation, latest.grants[turn] ?? 0)
  const [headline, reason] = order ? verdictOf(words, order) : []
  return (
    <section className={styles.section} aria-label={t('order.title')}>
      <header>
        <h2>
          {latest
            ? t('order.at', { s: words.number((moment.trace.at[latest.allocation] ?? 0) / 1000, 1) })
            : t('order.title')}
        </h2>
        <p>
          {t(
            order?.entries.some(({ levels }) => levels.some(({ weight }) => weight !== 1))
              ? 'order.weighted'
              : 'order.rule',
          )}
        </p>
      </header>
      {latest && order ? (
        <>
          <p data-lead>
            <b>{headline}</b>
            {`${words.gap}${reason}`}
          </p>
          <SceneView
            label={t('order.list')}
            layout={(width) => orderScene({ order, words, color, width, ...contextAt(moment, latest.allocation) })}
          />
          {latest.grants.length > 1 ? (
            <Turns turn={turn} count={latest.grants.length} onTurn={(next) => setChosen({ ordinal, turn: next })} />
          ) : null}
        </>
      ) : (
        <p>{t('order.none')}</p>
      )}
      <PaperNote moment={moment} />
    </section>
  )
}
