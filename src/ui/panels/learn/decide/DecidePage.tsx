/**
 * The page “Now you decide”: the user first answers an offer as the scheduler, then chooses between two frameworks as
 * the allocator. It runs the scenario `you-decide`.
 */
import {
  findSchedulerAnswer,
  appStatesAt,
  type AppStates,
  type LaunchedApps,
  offerChoice,
  leftoverResources,
} from '#views/decide/offerChoice.ts'
import type { Decision } from '#model/offerExplanations.ts'
import { switchToDocument } from '#store/links/opening.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { branchWithDecision } from '#store/session/userDecision.ts'
import { Dialog } from '@base-ui/react/dialog'
import { type ReactNode, useState } from 'react'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Button, CommandButton } from '../../../widgets/Button.tsx'
import { useApp } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { RoleBadge } from '../../../widgets/RoleBadge.tsx'
import { AllocatorQuestion } from './AllocatorQuestion.tsx'
import styles from './decide.module.css'
import { type DecideWords, useDecideWords } from './decideWords.ts'
import { OfferCard, offerScaleStyle } from './OfferFigure.tsx'
import { OfferQuestion } from './OfferQuestion.tsx'
import { type AnsweredOffer, OfferResult, SchedulerCard, verdictTitleKey } from './OfferResult.tsx'
import { Intro, type NavigationProps, NextButtons } from './pageParts.tsx'
import { useFirstDecision, useTraceAfter } from './useDecisionRun.ts'

const isOfferToMarathon = ({ kind, framework }: Decision): boolean => kind === 'answer' && framework === 'marathon'

/** Time until an answer has had its effect: the launch is reported, and the next offers have followed. */
const SETTLE_MS = 10_000

/** The page's stages, by the master's status: the scheduler question, its outcome, and the allocator question. */
type Stage = { master: 'awaitsAnswer' } | { master: 'hasAnswer' | 'playedByUser'; answered: AnsweredOffer }

function MasterBox({ status }: { readonly status: Stage['master'] }): ReactNode {
  const { t } = useDecideWords()
  return (
    <div className={styles.core}>
      <div className={styles.master}>
        <RoleBadge icon="master" />
        <b>{t('master')}</b>
        {t(`master.${status}`)}
      </div>
    </div>
  )
}

/** The question for the scheduler: an offer of the run, with the apps that wait for it. */
function SchedulerQuestion({ onAnswered }: { readonly onAnswered: (answered: AnsweredOffer) => void }): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { t } = words
  const decision = useFirstDecision(isOfferToMarathon) // Null if the run has none.
  if (decision === undefined) return <output className={styles.message}>{t('loading')}</output>
  const { trace, document } = currentBranch(app.store.getState())
  // Index of the trace record just before the scheduler decides.
  const ordinal = (decision?.ordinal ?? 0) - 1
  const choice = decision && offerChoice(trace, ordinal, decision)
  if (!choice || choice.waiting.length === 0) return <p className={styles.message}>{t('failed')}</p>
  const answer = (launch: LaunchedApps, refuseMs?: number): void => {
    const atMs = trace.at[ordinal] as number
    const schedulerLaunch = findSchedulerAnswer(trace, ordinal, choice)
    const { framework, agent } = choice
    const name =
      launch.length > 0
        ? branchNameFromFeatureText(words, 'decide', 'branch', { apps: launch })
        : branchNameFromFeatureText(words, 'decide', 'branch.declined')
    const filter = refuseMs === undefined ? {} : { refuseMs }
    if (branchWithDecision(app, { atMs, do: 'answerOffer', framework, agent, launch, ...filter }, name))
      onAnswered({ choice, userLaunch: launch, schedulerLaunch, atMs, document })
  }
  return <OfferQuestion choice={choice} onAnswer={answer} />
}

/** Describes the effect of the user's answer in the run, and the scheduler's own launches afterwards. */
function laterText({ t, list }: DecideWords, { running, waiting }: AppStates, byUser: LaunchedApps): readonly string[] {
  const s = SETTLE_MS / 1000
  const byScheduler = running.filter((id) => !byUser.includes(id))
  const runningKey = running.length === 1 ? 'later.one' : 'later.running'
  const texts = [running.length === 0 ? t('later.none', { s }) : t(runningKey, { s, apps: list(running) })]
  if (byScheduler.length > 0)
    texts.push(byUser.length > 0 ? t('later.offeredAgain', { apps: list(byScheduler) }) : t('later.revived'))
  const waitingKey = waiting.length === 1 ? 'later.waiting.one' : 'later.waiting'
  if (waiting.length > 0) texts.push(t(waitingKey, { apps: list(waiting) }))
  return texts
}

/** The agent after the launches: the user's apps first, then those added by the scheduler. */
function AgentAfterLaunches({ choice, userLaunch, running }: AnsweredOffer & Pick<AppStates, 'running'>): ReactNode {
  const { t } = useDecideWords()
  const launch = [...userLaunch, ...running.filter((id) => !userLaunch.includes(id))]
  const leftover = leftoverResources(choice, launch)
  if (launch.length === 0 || leftover.cpus < 0 || leftover.memMb < 0) return null
  const title = t('agent.later', { agent: choice.agent, s: SETTLE_MS / 1000 })
  return <OfferCard title={title} choice={choice} launch={launch} label={launch.join(', ')} />
}

function Outcome({ answered, ...navigation }: NavigationProps & { readonly answered: AnsweredOffer }): ReactNode {
  const words = useDecideWords()
  const { t } = words
  const { choice, userLaunch, atMs } = answered
  const trace = useTraceAfter(atMs + SETTLE_MS)
  const later = trace && appStatesAt(trace, trace.ordinalAt(atMs + SETTLE_MS), choice.framework)
  return (
    <div className={styles.told} style={offerScaleStyle(choice)} data-compares aria-live="polite">
      <Intro title={t(verdictTitleKey(answered))}>
        <OfferResult {...answered} />
      </Intro>
      <SchedulerCard {...answered} />
      <section className={styles.result}>
        <div className={styles.result}>
          <h3>{t('yours')}</h3>
          {later ? (
            laterText(words, later, userLaunch).map((text) => <p key={text}>{text}</p>)
          ) : (
            <p>{t('computing')}</p>
          )}
        </div>
        {later ? <AgentAfterLaunches {...answered} running={later.running} /> : null}
        <NextButtons label={t('toAllocator')} {...navigation} />
      </section>
    </div>
  )
}

export function DecidePage(): ReactNode {
  const app = useApp()
  const { t } = useDecideWords()
  const [stage, setStage] = useState<Stage>({ master: 'awaitsAnswer' })
  const tryAgain = (): void => {
    if ('answered' in stage) switchToDocument(app.opener, stage.answered.document, { mayUndo: true })
    setStage({ master: 'awaitsAnswer' })
  }
  const close = (): void => closeDialog(app.panels)
  const content = (): ReactNode => {
    if (stage.master === 'awaitsAnswer')
      return <SchedulerQuestion onAnswered={(answered) => setStage({ master: 'hasAnswer', answered })} />
    if (stage.master === 'playedByUser') return <AllocatorQuestion onNext={close} onAgain={tryAgain} />
    const toAllocator = (): void => setStage({ ...stage, master: 'playedByUser' })
    return <Outcome answered={stage.answered} onNext={toAllocator} onAgain={tryAgain} />
  }
  return (
    <Dialog.Root open onOpenChange={(open) => (open ? undefined : close())}>
      <Dialog.Portal>
        <Dialog.Popup className={styles.room}>
          <header className={styles.top}>
            <a className={styles.home} href="#/story" onClick={close}>
              <Icon name="logo" />
              Mesoscope
            </a>
            <Dialog.Title className={styles.name}>{t('title')}</Dialog.Title>
            <Button variant="bare" onClick={close}>
              {t('closeToLab')}
            </Button>
            <CommandButton id="language" icon="globe" />
            <CommandButton id="theme" icon="theme" />
          </header>
          <div className={styles.frame}>
            <div className={styles.page}>
              {content()}
              <MasterBox status={stage.master} />
            </div>
          </div>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
