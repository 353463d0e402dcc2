/**
 * The DRF panel: which framework gets the next offer and why, or the order that produced the latest offer. A `moment`
 * is a point of the run, with the index (`ordinal`) of a trace record. A grant is an offer as the allocator records it.
 */
import { agentViews, sumUsage } from '#derive/cluster/agents.ts'
import { latestOffer } from '#derive/drf/latest.ts'
import { type NextOffer, nextOffer, quotaAt } from '#derive/drf/next.ts'
import { type GrantOrder, drfOrderForGrant } from '#derive/drf/order.ts'
import { recordedStateAt } from '#derive/why/connections.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { ReactNode } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { useOpenPanels, useSession } from '../../../widgets/context.ts'
import { Segmented } from '../../../widgets/Segmented.tsx'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import styles from '../cluster/cluster.module.css'
import { SceneView } from '../cluster/SceneView.tsx'
import { useShownMoment } from '../../../widgets/moment.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'
import { Decisions } from './Decisions.tsx'
import drfStyles from './drf.module.css'
import { explainNextOffer, useDrfWords, explainGrant } from './drfText.ts'
import { FrameworkControls } from './FrameworkControls.tsx'
import { OrderChange } from './OrderChange.tsx'
import { orderScene } from './orderScene.ts'
import { PaperNote } from './PaperNote.tsx'

/** One card per framework, in DRF order. `moment`: the point of the run at which the order holds. */
function Cards({ order, moment }: { readonly order: GrantOrder | NextOffer; readonly moment: TraceMoment }): ReactNode {
  const words = useDrfWords()
  const [headline, reason] = 'grant' in order ? explainGrant(words, order) : explainNextOffer(words, order)
  const color = useOwnerColor()
  const usage = sumUsage(agentViews(moment))
  const quotaOf = (role: string) => quotaAt(moment.trace, moment.ordinal, role)
  return (
    <>
      <p data-lead>
        <b>{headline}</b>
        {`${words.gap}${reason}`}
      </p>
      <SceneView
        label={words.t('order.list')}
        layout={(width) => orderScene({ order, words, color, width, usage, quotaOf })}
      />
    </>
  )
}

/** The order behind the latest offer up to the record `ordinal`. Its allocation run may have made several offers. */
function LatestOfferOrder({ moment, ordinal }: { readonly moment: TraceMoment; readonly ordinal: number }): ReactNode {
  const words = useDrfWords()
  const { trace } = moment
  const latest = latestOffer(trace, ordinal)
  // The user's choice among those offers. It is reset when `ordinal` changes.
  const [chosenIndex, setChosenIndex] = useKeyedState<number>(/* resetKey */ ordinal)
  const offerIndex = chosenIndex ?? latest?.turn ?? 0 // `turn` is the latest offer's position in `grants`.
  const grantIndex = latest?.grants[offerIndex] ?? 0 // `grants` holds indexes into the allocation's record.
  const order = latest && drfOrderForGrant(trace, latest.allocation, grantIndex)
  if (!latest || !order) return <p>{words.t('order.none')}</p>
  const offerCount = latest.grants.length
  const stepOffer = (by: 1 | -1): void => setChosenIndex((offerIndex + offerCount + by) % offerCount)
  const allocationMoment = { ...moment, ordinal: latest.allocation, at: trace.at[latest.allocation] as number }
  return (
    <>
      <p>{words.t('order.at', { s: words.number(allocationMoment.at / 1000, 1) })}</p>
      <Cards order={order} moment={allocationMoment} />
      {offerCount > 1 ? (
        // The allocator sorts again for each agent, so each offer has its own order.
        <div className={drfStyles.turns}>
          <p>{words.t('turn', { n: offerIndex + 1, count: offerCount })}</p>
          <IconButton icon="left" label={words.t('turn.previous')} onClick={() => stepOffer(-1)} />
          <IconButton icon="right" label={words.t('turn.next')} onClick={() => stepOffer(1)} />
        </div>
      ) : null}
    </>
  )
}

function NextOfferOrder({ moment }: { readonly moment: TraceMoment }): ReactNode {
  const words = useDrfWords()
  const next = nextOffer(moment)
  if (!next || next.entries.length === 0) return <p>{words.t('next.noFramework')}</p>
  const isMasterDown = recordedStateAt(moment, 'master').state === '' // Its state machine is not running.
  if (isMasterDown) return <p data-lead>{words.t('next.noMaster')}</p>
  return <Cards order={next} moment={moment} />
}

const TABS = ['next', 'latest'] as const
type Tab = (typeof TABS)[number]

/** `onlyTab`: shows that order without controls, for a lesson or a printout. */
export function DrfOrder({ onlyTab }: { readonly onlyTab?: Tab }): ReactNode {
  const { t } = useDrfWords()
  const moment = useShownMoment()
  const selectedOrdinal = useSession(({ selection }) => (selection?.kind === 'record' ? selection.ordinal : null))
  // If the user has selected an earlier message, "latest" means the latest offer up to that message.
  const ordinal = Math.min(moment.ordinal, selectedOrdinal ?? moment.ordinal)
  // Lessons and a selected message are about an offer already made. A new default resets the user's choice.
  const isInLesson = useOpenPanels(({ lesson }) => lesson !== null)
  const defaultTab = isInLesson || selectedOrdinal !== null ? 'latest' : 'next'
  const [chosenTab, setTab] = useKeyedState<Tab>(/* resetKey */ defaultTab)
  const tab = onlyTab ?? chosenTab ?? defaultTab
  const nameOf = (option: Tab): string => t(`order.${option}`)
  return (
    <section className={styles.section} aria-label={t('order.title')}>
      <header>
        <h2>{t('order.title')}</h2>
        {onlyTab ? null : (
          <Segmented label={t('order.time')} value={tab} options={TABS} nameOf={nameOf} onChange={setTab} />
        )}
      </header>
      {onlyTab ? null : <FrameworkControls />}
      {onlyTab ? null : <OrderChange moment={moment} />}
      {tab === 'next' ? <NextOfferOrder moment={moment} /> : <LatestOfferOrder moment={moment} ordinal={ordinal} />}
      <PaperNote moment={moment} />
      {onlyTab ? null : <Decisions {...moment} ordinal={ordinal} />}
    </section>
  )
}
