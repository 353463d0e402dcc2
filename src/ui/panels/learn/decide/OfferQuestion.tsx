/** The user answers an offer as the scheduler: drags apps into it to launch them, or declines it for some time. */
import { type LaunchedApps, type OfferChoice, leftoverResources } from '#views/decide/offerChoice.ts'
import { amountText } from '#narration/text/amounts.ts'
import { type ReactNode, useRef, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { Segmented } from '../../../widgets/Segmented.tsx'
import { AppBlock } from './AppBlock.tsx'
import styles from './decide.module.css'
import { useDecideWords } from './decideWords.ts'
import { Intro } from './pageParts.tsx'
import { OfferFigure, offerScaleStyle } from './OfferFigure.tsx'
import { useOwnerColor } from './useOwnerColor.ts'

/** Durations of a decline's filter: Mesos' default, Marathon's, and a long one with a noticeable effect. */
const REFUSE_TIMES_MS = ['5000', '120000', '3600000'] as const
type RefuseMs = (typeof REFUSE_TIMES_MS)[number]

interface QuestionProps {
  /** The offered resources and the apps that wait for them. */
  readonly choice: OfferChoice
  /** `refuseMs`: duration of a decline's filter. */
  readonly onAnswer: (launch: LaunchedApps, refuseMs?: number) => void
}

/** Buttons that answer the offer. Accept needs at least one placed app. */
function AnswerButtons({ choice, launch, onAnswer }: QuestionProps & { readonly launch: LaunchedApps }): ReactNode {
  const words = useDecideWords()
  const { t } = words
  const [refuseMs, setRefuseMs] = useState<RefuseMs>('120000')
  const rest = leftoverResources(choice, launch)
  const isEmpty = launch.length === 0
  const hasRest = rest.cpus > 0 || rest.memMb > 0
  const restTexts = { cpus: amountText(words, 'cpus', rest.cpus), memory: amountText(words, 'mem', rest.memMb) }
  return (
    <div className={styles.answers}>
      <Button variant="primary" className={styles.accept} disabled={isEmpty} onClick={() => onAnswer(launch)}>
        {isEmpty ? t('accept.empty') : t('accept', { apps: words.list(launch) })}
      </Button>
      <p>{isEmpty ? t('accept.first') : hasRest ? t('accept.rest', restTexts) : t('accept.all')}</p>
      <hr />
      <div className={styles.decline}>
        <Button onClick={() => onAnswer([], Number(refuseMs))}>{t('decline')}</Button>
        <span aria-hidden="true">{t('for')}</span>
        <Segmented
          label={t('decline.time')}
          value={refuseMs}
          options={REFUSE_TIMES_MS}
          nameOf={(value) => (value === '3600000' ? t('hour') : words.duration(Number(value)))}
          onChange={setRefuseMs}
        />
      </div>
      <p>{t('decline.about', { agent: choice.agent })}</p>
    </div>
  )
}

export function OfferQuestion({ choice, onAnswer }: QuestionProps): ReactNode {
  const words = useDecideWords()
  const { t } = words
  const [launch, setLaunch] = useState<LaunchedApps>([]) // Ids of the apps that are placed in the offer.
  // Where each dragged app was dropped, so that the figure can animate it into place.
  const [drops, setDrops] = useState<ReadonlyMap<string, DOMRect>>(new Map())
  const target = useRef<HTMLElement>(null)
  const { framework, waiting, offered } = choice
  const colorOf = useOwnerColor()
  const rest = leftoverResources(choice, launch)
  const place = (id: string, dropRect: DOMRect | null): void => {
    setDrops(dropRect ? new Map(drops).set(id, dropRect) : new Map())
    setLaunch([...launch, id])
  }
  const count = waiting.length
  // The text `counts` lists the numbers as words, from zero upwards.
  const countParams = { count, n: t('counts').split(' ')[count] ?? count }
  const waitingText = t('apps.wait', countParams)
  const restText = t('left.amount', { amount: words.amount(rest) })
  const announcement = launch.length === 0 ? '' : `${t('isIn')}: ${words.list(launch)}. ${restText}`
  const figureLabel = launch.length === 0 ? restText : announcement
  return (
    <div className={styles.question} style={offerScaleStyle(choice)}>
      <fieldset className={styles.shelf} aria-label={waitingText}>
        <p className={styles.waits}>
          <b>{waitingText}</b>
          <span>{t('scale')}</span>
          <span>{t('use')}</span>
        </p>
        {waiting.map((app) => (
          <AppBlock
            key={app.id}
            app={app}
            color={colorOf({ framework, app: app.id })}
            rest={rest}
            isPlaced={launch.includes(app.id)}
            target={target}
            onPlace={(dropRect) => place(app.id, dropRect)}
            onRemove={() => setLaunch(launch.filter((id) => id !== app.id))}
          />
        ))}
      </fieldset>
      <Intro icon="scheduler" title={t('scheduler.title')}>
        <p>{t('scheduler.about')}</p>
      </Intro>
      <div className={styles.card}>
        <h3>{t('offer', { amount: words.amount(offered) })}</h3>
        <p>{t('offer.of', { agent: choice.agent })}</p>
        <OfferFigure ref={target} choice={choice} launch={launch} drops={drops} label={figureLabel} />
        <p className={styles.left}>{launch.length === 0 ? null : `${restText}${words.gap}${t('usedUp')}`}</p>
      </div>
      <AnswerButtons choice={choice} launch={launch} onAnswer={onAnswer} />
      <output className="unseen">{announcement}</output>
    </div>
  )
}
