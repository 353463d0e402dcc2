/**
 * A challenge in a lesson: the learner edits the run until it meets a goal, which is checked after each edit. Shows the
 * `verdict` on each condition, the overall `outcome` (`watched`: solved by the sample solution), and help on request.
 */
import { COURSE } from '#features/lessons/content/lessons/index.ts'
import { openNextChallenge, playToTime } from '#features/lessons/store/learning/challenge.ts'
import { revealedHelp, saveRevealedHelp } from '#features/lessons/store/learning/revealedHelp.ts'
import { isSampleSolution, openSampleSolution } from '#features/lessons/store/learning/sampleSolution.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { Goal } from '#model/lesson/goal.ts'
import type { LessonText } from '#model/lesson/text.ts'
import { explainedGoal, isGoalSolved, unsolvedGoal } from '#store/session/lessonStores.ts'
import { currentBranch } from '#store/session/session.ts'
import { canUndoOrRedo } from '#store/session/undo.ts'
import { type ReactNode, type Ref, useEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { LeftOutActions } from '#ui/editing/LeftOutActions.tsx'
import { Button, CommandButton } from '#ui/widgets/Button.tsx'
import { Icon } from '#ui/widgets/Icon.tsx'
import { useApp, useBranch, useSession, useWords } from '#ui/widgets/context.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import { CourseResult } from '../lessons/CourseResult.tsx'
import { useShownPartTexts } from '../lessons/useLesson.ts'
import styles from './challenge.module.css'
import { Checklist } from './Checklist.tsx'
import { Debrief } from './Debrief.tsx'
import { Diagnosis, type GoalProps } from './Diagnosis.tsx'
import { HandIn } from './HandIn.tsx'
import { type Attempt, useAttempt } from './useAttempt.ts'
import { useFailedAttempt } from './useFailedAttempt.ts'
import { useMarkedDecline } from './useMarkedDecline.ts'
import { usePlayToResult } from './usePlayToResult.ts'

interface Help {
  readonly kind: 'hint' | 'cause' | 'solution'
  readonly text: LessonText
}

const REVEAL_LABELS = { hint: 'goal.hint', cause: 'goal.showCause', solution: 'goal.watch' } as const

/** The help of a goal in the order in which it is revealed. */
function helpOf({ hints = [], cause, solution }: Goal): readonly Help[] {
  return [
    ...hints.map((text) => ({ kind: 'hint', text }) as const),
    ...(cause === undefined ? [] : [{ kind: 'cause', text: cause } as const]),
    ...(solution ? [{ kind: 'solution', text: solution.text } as const] : []),
  ]
}

interface StatusProps extends Attempt {
  /** Replaces the outcome's own text. */
  readonly text: string | null
}

function Status({ outcome, why, text }: StatusProps): ReactNode {
  const { t } = useWords('challenge')
  const line = useScrollIntoView<HTMLParagraphElement>(outcome === 'solved' || text !== null, outcome)
  return (
    <p ref={line} className={styles.status} data-outcome={outcome}>
      {outcome === 'solved' ? <Icon name="check" /> : null}
      <output>{text ?? (outcome === 'error' ? t('goal.error', { why }) : t(`goal.${outcome}`))}</output>
    </p>
  )
}

/** The checklist below grows when its verdict arrives, and takes height from the text. */
function keepInView(help: HTMLElement | null): () => void {
  const resizes = new ResizeObserver(() => help?.scrollIntoView({ block: 'nearest' }))
  if (help?.parentElement) resizes.observe(help.parentElement)
  return () => resizes.disconnect()
}

/** The newest help is at the end, and is scrolled into view. */
function HelpList({ lesson, shown }: { readonly lesson: Lesson; readonly shown: readonly Help[] }): ReactNode {
  const { t, colon } = useWords('challenge')
  const formatText = useShownPartTexts(lesson)
  return shown.map(({ kind, text }, i) => (
    <p key={i} ref={i === shown.length - 1 ? keepInView : null} className={styles.help} data-help>
      <b>{`${kind === 'hint' ? t('goal.hintLabel', { n: i + 1 }) : t(`goal.${kind}`)}${colon}`}</b>
      {formatText(text)}
    </p>
  ))
}

function SolvedButtons({ lesson, atMs }: { readonly lesson: Lesson; readonly atMs: number }): ReactNode {
  const app = useApp()
  const { t } = useWords('challenge')
  const isResultAhead = useSession(
    (session) => !session.playing && session.cursor.ordinal < currentBranch(session).trace.ordinalAt(atMs),
  )
  const isSample = useSession((session) => isSampleSolution(session, lesson))
  const { id, difficulty } = lesson
  const isBuiltInChallenge = id !== undefined && Boolean(difficulty)
  return (
    <>
      {isResultAhead ? <Button onClick={() => void playToTime(app, atMs)}>{t('goal.result')}</Button> : null}
      {isSample ? null : <HandIn />}
      <CommandButton id="startAgain" variant="outline" />
      {isBuiltInChallenge ? (
        <Button variant="primary" data-lesson-next="exit" onClick={() => void openNextChallenge(app, id)}>
          {t('goal.next')}
        </Button>
      ) : null}
    </>
  )
}

/** Opens the sample solution. A learner who has solved the challenge can then go back to their own. */
function useSampleSolution({ lesson, goal: { solution } }: GoalProps, { outcome }: Attempt) {
  const app = useApp()
  const [isInvalid, setInvalid] = useState(false)
  const [solvedBranch, setSolvedBranch] = useState('')
  const canGoBack = useSession(
    (session) => isSampleSolution(session, lesson) && session.branchIds.includes(solvedBranch),
  )
  const open = (): void => {
    setSolvedBranch(outcome === 'solved' ? app.store.getState().current : '')
    setInvalid(!solution || !openSampleSolution(app, lesson, solution))
  }
  return { open, isInvalid, goBack: canGoBack ? () => app.intents.switchBranch(solvedBranch) : null }
}

/** Focuses the panel of a challenge (a lesson with a `difficulty`), which has no Next button. Not when embedded. */
function useOpeningFocus(lesson: Lesson): Ref<HTMLDivElement> {
  const { store, panels } = useApp()
  const panel = useRef<HTMLDivElement>(null)
  useEffect(() => {
    const mayFocus = !store.getState().embed && panels.getState().dialog === null
    if (mayFocus && lesson.difficulty) panel.current?.focus({ preventScroll: true })
  }, [store, panels, lesson])
  return panel
}

/** Reveals the help piece by piece. After solving, the learner needs no more hints. */
function useHelp(goal: Goal, hasSolved: boolean, openSolution: () => void) {
  const { t } = useWords('challenge')
  const [revealedCount, setRevealedCount] = useState(() => revealedHelp(goal))
  const allHelp = helpOf(goal)
  const shown = allHelp.filter(({ kind }, i) => (hasSolved ? kind === 'solution' : i < revealedCount))
  const hasCause = hasSolved || shown.some(({ kind }) => kind === 'cause')
  // Tells other panels that the cause is revealed. `true` replaces the state instead of merging it.
  useEffect(() => explainedGoal.setState(hasCause ? goal : null, true), [goal, hasCause])

  // When all is revealed, the solution can be watched again.
  const next = allHelp[revealedCount] ?? allHelp.find(({ kind }) => kind === 'solution')
  const revealNext = (): void => {
    const count = Math.min(revealedCount + 1, allHelp.length)
    setRevealedCount(count)
    saveRevealedHelp(goal, count)
    if (next?.kind === 'solution') openSolution()
  }
  const nextLabel = next && t(REVEAL_LABELS[next.kind], { n: revealedCount + 1, total: goal.hints?.length ?? 0 })
  return { shown, nextLabel, revealNext }
}

function usePublishedVerdict(unsolved: Goal | null, isSolved: boolean): void {
  useEffect(() => {
    unsolvedGoal.setState(unsolved, /* replace */ true)
    isGoalSolved.setState(isSolved)
    return () => {
      unsolvedGoal.setState(null, /* replace */ true)
      isGoalSolved.setState(false)
    }
  }, [unsolved, isSolved])
}

function AttemptButtons(): ReactNode {
  const { t } = useWords('challenge')
  const canUndo = useSession((session) => canUndoOrRedo(session, 'undo'))
  return (
    <>
      <CommandButton id="undo" variant="outline" isOff={!canUndo}>
        {t('goal.undo')}
      </CommandButton>
      <CommandButton id="startAgain" variant="outline" />
      <CommandButton id="editor" variant="outline">
        {t('goal.edit')}
      </CommandButton>
    </>
  )
}

/** An attempt replaces the learner's later actions, although a solution may need them too. */
function ReplacedActions(): ReactNode {
  const actions = useBranch(({ leftOut, undo }) => (undo.length === 0 ? leftOut : undefined))
  return actions?.length ? <LeftOutActions actions={actions} /> : null
}

interface GoalPanelProps extends GoalProps {
  /** The text of the lesson page that sets the goal. */
  readonly children: ReactNode
  /** Where the button for help goes, if not among the goal's other buttons. */
  readonly helpSlot: HTMLElement | null
}

export function GoalPanel({ lesson, goal, children, helpSlot }: GoalPanelProps): ReactNode {
  const { t } = useWords('challenge')
  const attempt = useAttempt(lesson, goal)
  const { verdict } = attempt
  const failed = useFailedAttempt({ lesson, goal }, attempt)
  const result = usePlayToResult(goal, verdict, failed)
  useMarkedDecline(failed?.action?.atMs)
  const outcome = result.isPlaying ? 'checking' : attempt.outcome
  const isSolved = outcome === 'solved'
  usePublishedVerdict(verdict?.solved === false ? goal : null, isSolved)
  const sample = useSampleSolution({ lesson, goal }, attempt)
  const panel = useOpeningFocus(lesson)
  const help = useHelp(goal, isSolved || sample.goBack !== null, sample.open)
  const hasQuestion = lesson.parts.some((part) => part.goal === goal && part.question)
  const sampleStatus = sample.goBack && outcome === 'watched' ? t('goal.watchingSample') : null
  const helpButton =
    help.nextLabel && !verdict?.solved ? <Button onClick={help.revealNext}>{help.nextLabel}</Button> : null
  return (
    <div
      ref={panel}
      tabIndex={-1}
      className={styles.goal}
      data-challenge={lesson.difficulty}
      data-solved={isSolved || undefined}
    >
      <div className={styles.story}>
        {isSolved && !hasQuestion ? null : children}
        {isSolved ? null : <HelpList lesson={lesson} shown={help.shown} />}
        {sample.isInvalid ? <p role="alert">{t('goal.badSolution')}</p> : null}
      </div>
      <div className={styles.judged}>
        <Status
          {...attempt}
          outcome={outcome}
          text={result.isPlaying ? t('goal.playing') : (failed?.text ?? sampleStatus)}
        />
        {outcome === 'open' ? <ReplacedActions /> : null}
        {isSolved && lesson.id === COURSE.at(-1) ? <CourseResult /> : null}
        {isSolved ? <Debrief lesson={lesson} goal={goal} /> : null}
        <Checklist goal={goal} verdict={verdict} isSolved={isSolved} />
      </div>
      {outcome === 'open' && failed && verdict ? <Diagnosis lesson={lesson} goal={goal} verdict={verdict} /> : null}
      <div className={styles.buttons}>
        {sample.goBack ? <Button onClick={sample.goBack}>{t('goal.backToOwn')}</Button> : null}
        {isSolved && goal.solution ? <Button onClick={sample.open}>{t('goal.watchSample')}</Button> : null}
        {isSolved || sample.goBack ? <SolvedButtons lesson={lesson} atMs={result.atMs ?? 0} /> : <AttemptButtons />}
        {helpSlot ? createPortal(helpButton, helpSlot) : helpButton}
      </div>
    </div>
  )
}
