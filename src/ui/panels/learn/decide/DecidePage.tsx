/**
 * The page “Now you decide”: the user first answers an offer as the scheduler, then chooses between two frameworks as
 * the allocator.
 */
import { contendersAt, nextOfferedFramework } from '#derive/decide/contenders.ts'
import {
  findSchedulerAnswer,
  appStatesAt,
  type AppStates,
  type LaunchedApps,
  offerChoice,
  leftoverResources,
} from '#derive/decide/offerChoice.ts'
import { freeOnAgent } from '#derive/story/amount.ts'
import type { Decision } from '#model/questions.ts'
import { branchWithDecision, switchToDocument } from '#store/learning/userDecision.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { Dialog } from '@base-ui/react/dialog'
import { type ReactNode, useEffect, useMemo, useRef, useState } from 'react'
import { Button, CommandButton } from '../../../widgets/Button.tsx'
import { useApp } from '../../../widgets/context.ts'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './decide.module.css'
import { answerBranch, type DecideWords, useDecideWords } from './decideWords.ts'
import { Holdings, sharesText } from './Holdings.tsx'
import { Layer } from './Layer.tsx'
import { OfferCard } from './OfferFigure.tsx'
import { OfferQuestion } from './OfferQuestion.tsx'
import { type AnsweredOffer, launchesSameApps, OfferResult } from './OfferResult.tsx'
import { useFirstDecision, useTraceAfter } from './useDecisionRun.ts'
import { WeightButton } from './WeightButton.tsx'

const NEW_AGENT = 'agent-3'
const isOfferToMarathon = ({ kind, framework }: Decision): boolean => kind === 'answer' && framework === 'marathon'
const isGrantOfNewAgent = ({ kind, agent }: Decision): boolean => kind === 'framework' && agent === NEW_AGENT

/**
 * Time after which an answer has had its effect: a launch is reported within a second, and the next offers follow a few
 * seconds later.
 */
const LATER_MS = 10_000

/**
 * Title and introduction of a question. The title gets the focus, so that screen readers start with it and Tab
 * continues from there.
 */
function Intro({ title, children }: { readonly title: string; readonly children: ReactNode }): ReactNode {
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => heading.current?.focus({ preventScroll: true }), [])
  return (
    <div className={styles.lead}>
      <Layer of="service" />
      <h2 ref={heading} tabIndex={-1}>
        {title}
      </h2>
      {children}
    </div>
  )
}

interface NavigationProps {
  readonly onNext: () => void
  /** Returns to the first offer. */
  readonly onAgain: () => void
}

function NextButtons({ label, onNext, onAgain }: NavigationProps & { readonly label: string }): ReactNode {
  const { t } = useDecideWords()
  return (
    <div className={styles.actions}>
      <Button variant="primary" onClick={onNext}>
        {label}
      </Button>
      <Button onClick={onAgain}>{t('tryAgain')}</Button>
    </div>
  )
}

function MasterLayer({ says }: { readonly says: 'waits' | 'heard' | 'you' }): ReactNode {
  const { t } = useDecideWords()
  return (
    <div className={styles.core}>
      <Layer of="core" />
      <div className={styles.master}>
        <b>{t('master')}</b>
        {t(`master.${says}`)}
      </div>
    </div>
  )
}

/** The question for the scheduler: an offer of the run, with the apps that wait for it. */
function SchedulerQuestion({ onAnswered }: { readonly onAnswered: (answered: AnsweredOffer) => void }): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { t } = words
  const decision = useFirstDecision(isOfferToMarathon)
  if (decision === undefined) return <output className={styles.page}>{t('loading')}</output>
  const { trace, document } = currentBranch(app.store.getState())
  // Index of the trace record just before the scheduler decides.
  const ordinal = (decision?.ordinal ?? 0) - 1
  const choice = decision && offerChoice(trace, ordinal, decision)
  if (!choice || choice.waiting.length === 0) return <p className={styles.page}>{t('failed')}</p>
  const answer = (launch: LaunchedApps, refuseMs?: number): void => {
    const atMs = trace.at[ordinal] as number
    const schedulerLaunch = findSchedulerAnswer(trace, ordinal, choice)
    const { framework, agent } = choice
    const name = answerBranch(words, launch)
    const filter = refuseMs === undefined ? {} : { refuseMs }
    if (branchWithDecision(app, { atMs, do: 'answerOffer', framework, agent, launch, ...filter }, name))
      onAnswered({ choice, userLaunch: launch, schedulerLaunch, atMs, document })
  }
  return (
    <OfferQuestion choice={choice} onAnswer={answer}>
      <Intro title={t('scheduler.title')}>
        <p>{t('scheduler.about')}</p>
      </Intro>
    </OfferQuestion>
  )
}

/** Describes the effect of the user's answer in the run, and the scheduler's own launches afterwards. */
function laterText({ t, list }: DecideWords, { running, waiting }: AppStates, byUser: LaunchedApps): readonly string[] {
  const s = LATER_MS / 1000
  const added = running.filter((id) => !byUser.includes(id))
  const runs = running.length === 1 ? 'later.one' : 'later.running'
  const texts = [running.length === 0 ? t('later.none', { s }) : t(runs, { s, apps: list(running) })]
  if (added.length > 0) texts.push(byUser.length > 0 ? t('again', { apps: list(added) }) : t('again.declined'))
  const waits = waiting.length === 1 ? 'later.waiting.one' : 'later.waiting'
  if (waiting.length > 0) texts.push(t(waits, { apps: list(waiting) }))
  return texts
}

/** The agent after the launches: the user's apps first, then those added by the scheduler. */
function AgentAfterLaunches({ choice, userLaunch, running }: AnsweredOffer & Pick<AppStates, 'running'>): ReactNode {
  const { t } = useDecideWords()
  const launch = [...userLaunch, ...running.filter((id) => !userLaunch.includes(id))]
  const rest = leftoverResources(choice, launch)
  if (launch.length === 0 || rest.cpus < 0 || rest.memMb < 0) return null
  const title = t('agent.later', { agent: choice.agent, s: LATER_MS / 1000 })
  return <OfferCard title={title} choice={choice} launch={launch} label={launch.join(', ')} />
}

function Outcome({ answered, ...navigation }: NavigationProps & { readonly answered: AnsweredOffer }): ReactNode {
  const words = useDecideWords()
  const { t } = words
  const { choice, userLaunch, atMs } = answered
  const trace = useTraceAfter(atMs + LATER_MS)
  const later = trace && appStatesAt(trace, trace.ordinalAt(atMs + LATER_MS), choice.framework)
  return (
    <div className={styles.told} aria-live="polite">
      <Intro title={t(launchesSameApps(userLaunch, answered.schedulerLaunch) ? 'agrees.title' : 'differs.title')}>
        <OfferResult {...answered} />
      </Intro>
      <section className={styles.result}>
        <h3>{t('yours')}</h3>
        {later ? laterText(words, later, userLaunch).map((text) => <p key={text}>{text}</p>) : <p>{t('computing')}</p>}
        {later ? <AgentAfterLaunches {...answered} running={later.running} /> : null}
        <NextButtons label={t('next')} {...navigation} />
      </section>
    </div>
  )
}

/** The agent may register this much earlier in a changed run, as the latencies are different. */
const EARLIER_MS = 1000

/**
 * The allocation to decide; undefined while it is searched, null if there is none. Kept when the user's answer
 * changes the run.
 */
function useAllocation() {
  const { store } = useApp()
  const decision = useFirstDecision(isGrantOfNewAgent)
  return useMemo(() => {
    if (!decision) return decision
    const { trace } = currentBranch(store.getState())
    return { decision, contenders: contendersAt(trace, decision.ordinal), atMs: trace.at[decision.ordinal] as number }
  }, [store, decision])
}

/** Result of the run with the user's weight: the framework that gets the first offer. */
function WeightResult({ atMs, weight }: { readonly atMs: number; readonly weight: number }): ReactNode {
  const { t } = useDecideWords()
  const trace = useTraceAfter(atMs)
  const first = trace && nextOfferedFramework(trace, trace.ordinalAt(atMs - EARLIER_MS), NEW_AGENT)
  if (first === null) return <p>{t('computing')}</p>
  return <p>{t('weight.done', { weight, framework: frameworkName(first) })}</p>
}

function AllocatorQuestion(navigation: NavigationProps): ReactNode {
  const app = useApp()
  const words = useDecideWords()
  const { t } = words
  const allocation = useAllocation()
  const [answer, setAnswer] = useState<string | null>(null)
  const [weight, setWeight] = useState<number | null>(null)
  if (allocation === undefined) return <output className={styles.page}>{t('loading')}</output>
  if (allocation === null) return <p className={styles.page}>{t('failed')}</p>
  const { decision, contenders, atMs } = allocation
  const { trace } = currentBranch(app.store.getState())
  const free = freeOnAgent(trace, NEW_AGENT, trace.ordinalAt(atMs)) ?? { cpus: 0, memMb: 0 }
  const correctName = frameworkName(decision.framework)
  return (
    <div className={styles.told}>
      <Intro title={t('allocator.title')}>
        <p>{t('allocator.about', { agent: NEW_AGENT, amount: words.amount(free) })}</p>
      </Intro>
      <Holdings
        contenders={contenders}
        first={answer === null ? null : decision.framework}
        button={(framework) => (
          <Button
            aria-pressed={answer === framework}
            disabled={answer !== null && answer !== framework}
            onClick={() => (answer === null ? setAnswer(framework) : undefined)}
          >
            {t('ask', { framework: frameworkName(framework) })}
          </Button>
        )}
      />
      <section className={styles.result} aria-live="polite">
        {answer === null ? null : (
          <>
            <p>
              <strong>
                {t(answer === decision.framework ? 'allocator.right' : 'allocator.wrong', { framework: correctName })}
              </strong>
              {words.gap + t('allocator.why', { shares: sharesText(words, contenders) })}
            </p>
            {answer === decision.framework || weight !== null ? null : (
              <WeightButton contenders={contenders} wanted={answer} atMs={atMs} onDone={setWeight} />
            )}
            {weight === null ? null : <WeightResult atMs={atMs} weight={weight} />}
            <h3>{t('end')}</h3>
            <p>{t('conclusion')}</p>
            <NextButtons label={t('lab')} {...navigation} />
          </>
        )}
      </section>
    </div>
  )
}

export function DecidePage(): ReactNode {
  const app = useApp()
  const { t } = useDecideWords()
  const [answered, setAnswered] = useState<AnsweredOffer | null>(null)
  const [isAllocator, setAllocator] = useState(false)
  const tryAgain = (): void => {
    if (answered) switchToDocument(app, answered.document)
    setAnswered(null)
    setAllocator(false)
  }
  const close = (): void => closeDialog(app.panels)
  return (
    <Dialog.Root open onOpenChange={(open) => (open ? undefined : close())}>
      <Dialog.Portal>
        <Dialog.Popup className={styles.room}>
          <header className={styles.top}>
            <Dialog.Title className={styles.name}>{t('title')}</Dialog.Title>
            <Button variant="bare" onClick={close}>
              {t('open')}
            </Button>
            <CommandButton id="language" icon="globe" />
            <CommandButton id="theme" icon="theme" />
          </header>
          <div className={styles.frame}>
            <div className={styles.page}>
              {isAllocator ? (
                <AllocatorQuestion onNext={close} onAgain={tryAgain} />
              ) : answered ? (
                <Outcome answered={answered} onNext={() => setAllocator(true)} onAgain={tryAgain} />
              ) : (
                <SchedulerQuestion onAnswered={setAnswered} />
              )}
              <MasterLayer says={isAllocator ? 'you' : answered ? 'heard' : 'waits'} />
            </div>
          </div>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}
