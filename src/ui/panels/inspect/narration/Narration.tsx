/** Explains the twelve steps as they occur in the run: the current one, its meaning, and a button to the next. */
import { newerState, type Step, type StepCause, stepCause } from '#derive/narration/stepCause.ts'
import type { Words } from '#content/locales/words.ts'
import { headOf } from '#store/playback/follow.ts'
import { runCommand } from '#store/commands/commands.ts'
import { isOverviewShown } from '#store/session/overviewShown.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { CommandButton, IconButton, useChord } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, usePanel, useSession, useWords } from '../../../widgets/context.ts'
import { lazily } from '../../../widgets/lazily.tsx'
import { useRoom } from '../../../widgets/media.ts'
import { useMoment } from '../../../widgets/moment.ts'
import { useAtEnd } from '../../../widgets/atEnd.ts'
import { CloseButton } from '../../../widgets/PanelHead.tsx'
import textStyles from '../../learn/lessons/narrationText.module.css'
import { LessonOrNarration } from '../../learn/lessons/LessonOrNarration.tsx'
import styles from './narration.module.css'

const STEPS = [1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12] as const

const Aftermath = lazily(async () => ({ default: (await import('./Aftermath.tsx')).Aftermath }))

const PresentedCaption = lazily(async () => ({
  default: (await import('../../../overview/PresentedCaption.tsx')).PresentedCaption,
}))

export interface NarratedStep {
  /** The last step at the cursor, or 0 before the first. */
  readonly step: Step | 0
  /** Key of the texts that explain the step. */
  readonly cause: StepCause | 0
  /** The reported state, if the message repeats an earlier step with a newer status; else null. */
  readonly newer: string | null
  /** Ordinal of the step's `sent` record, or -1. */
  readonly sent: number
  /** Virtual ms of the sending. */
  readonly at: number
  /** Steps that have occurred, as bits 1 to 12. */
  readonly done: number
}

/** The step that the narration explains at the cursor. */
export function useNarratedStep(): NarratedStep {
  const { playback, store } = useApp()
  const moment = useMoment('atOnce')
  useSession((session) => currentBranch(session).revision)
  const { beats, trace } = playback.timeline()
  const { cursor } = store.getState()
  const ordinal = Math.min(moment.ordinal, cursor.ordinal)
  // At the arrival of a step's message, that step is explained, even if the next one has been sent already.
  const isStep = ordinal >= 0 && ordinal < trace.count && trace.stepOf(ordinal) > 0
  const sent = isStep ? headOf(trace, ordinal) : beats.at(ordinal)
  if (sent < 0 || sent >= trace.count) return { step: 0, cause: 0, newer: null, sent: -1, at: 0, done: 0 }
  return {
    step: trace.stepOf(sent) as Step,
    cause: stepCause(trace, sent, beats.stepsDone(sent - 1)),
    newer: newerState(trace, sent, beats.stepsDone(sent - 1)),
    sent,
    at: trace.at[sent] as number,
    done: beats.stepsDone(ordinal),
  }
}

export function Dots({ narrated }: { readonly narrated: NarratedStep }): ReactNode {
  const { t } = useWords()
  return (
    <span className={textStyles.dots}>
      {/* From step 1 on, the heading next to the dots has the same content. */}
      {narrated.step === 0 ? <span className="unseen">{t('narration.before')}</span> : null}
      {STEPS.map((step) => {
        const state = step === narrated.step ? 'current' : (narrated.done >> step) & 1 ? 'done' : 'ahead'
        return <i key={step} data-state={state} aria-hidden="true" />
      })}
    </span>
  )
}

export interface NarrationProps {
  readonly narrated: NarratedStep
  readonly short?: boolean
}

/** Headline of a step; for a repeated status report, the new state. */
export function headlineOf({ t, maybe }: Words, cause: StepCause | 0, newer: string | null): string {
  return newer === null ? t(`step.${cause}.headline`) : t('step.again', { state: maybe(`task.${newer}`, {}, newer) })
}

/** Headline and explanation of a step. */
function StepText({ narrated: { cause, newer }, short = false }: NarrationProps): ReactNode {
  const words = useWords()
  const { t } = words
  return (
    <>
      <h3 className={textStyles.headline}>{headlineOf(words, cause, newer)}</h3>
      <p className={textStyles.text} data-short={short || undefined}>
        {t(`step.${cause}.text`)}
      </p>
    </>
  )
}

/** Explains the current moment: the last step, or after a fault its effects and the next action. */
export function NowText(now: NarrationProps): ReactNode {
  const { t } = useWords()
  const isComputed = useSession((session) => session.cursor.ordinal < currentBranch(session).trace.count)
  const isAlone = useBranch(({ scenario }) => scenario.actions.every(({ do: name }) => name === 'submitApp'))
  const step = <StepText {...now} />
  // The position in a link is known before the run has reached it.
  if (!isComputed) return <p className={textStyles.text}>{t('dialog.loading')}</p>
  if (isAlone) return step
  return <Aftermath {...now} step={step} fallback={step} />
}

/** On a desktop, the explanation is a panel that can be closed; elsewhere it is always part of its tab. */
function TwelveSteps(): ReactNode {
  const open = usePanel('narration')
  const presenting = useOpenPanels((panels) => panels.presenting)
  const isBeside = useRoom() === 'desktop' && !presenting
  // The Overview has its own caption.
  if (useSession(isOverviewShown)) return presenting ? <PresentedCaption /> : null
  return open || !isBeside ? <StepPanel closes={isBeside} /> : null
}

function StepPanel({ closes }: { readonly closes: boolean }): ReactNode {
  const app = useApp()
  const back = (): void => runCommand(app, 'previousBeat')
  const narrated = useNarratedStep()
  const atEnd = useAtEnd()
  const { t, seconds } = useWords()
  return (
    <section className={styles.narration} aria-label={t('narration.title')}>
      <div className={styles.head}>
        <h2 className={styles.title}>
          {narrated.step === 0 ? t('narration.title') : t('narration.step', { n: narrated.step })}
        </h2>
        {narrated.step === 0 ? null : <span className={styles.time}>{t('time.s', { s: seconds(narrated.at) })}</span>}
        {closes ? <CloseButton panel="narration" /> : null}
      </div>
      <Dots narrated={narrated} />
      <NowText narrated={narrated} />
      <div className={styles.actions}>
        <IconButton icon="left" label={t('narration.back')} chord={useChord('previousBeat')} onClick={back} />
        <CommandButton id="predict" look="outline">
          {t('predict.title')}
        </CommandButton>
        <CommandButton id="nextBeat" look={atEnd ? 'outline' : 'primary'} isOff={atEnd} showKey>
          {t('narration.next')}
        </CommandButton>
      </div>
    </section>
  )
}

/** Shows the twelve steps or the open lesson. */
export function Narration(): ReactNode {
  return <LessonOrNarration otherwise={<TwelveSteps />} />
}
