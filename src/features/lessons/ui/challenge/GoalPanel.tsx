/**
 * A challenge in a lesson: the learner edits the run until it meets a goal, which is checked after each edit. Shows the
 * `verdict` on each condition, the overall `outcome` (`watched`: solved by the sample solution), and help on request.
 */
import { documentText } from '#content/locales/documentText.ts'
import { openNextChallenge, openSampleSolution, playToTime } from '#features/lessons/store/learning/challenge.ts'
import { revealedHelp, saveRevealedHelp } from '#features/lessons/store/learning/revealedHelp.ts'
import type { Lesson } from '#model/lesson/document.ts'
import { type Goal, HOLD_MS, type Verdict } from '#model/lesson/goal.ts'
import type { LessonText } from '#model/lesson/text.ts'
import { explainedGoal } from '#store/session/lessonStores.ts'
import { canUndoOrRedo } from '#store/session/undo.ts'
import { type ReactNode, type Ref, useEffect, useRef, useState } from 'react'
import { Button, CommandButton } from '#ui/widgets/Button.tsx'
import { useApp, useSession, useWords } from '#ui/widgets/context.ts'
import { useScrollIntoView } from '#ui/widgets/useScrollIntoView.ts'
import styles from './challenge.module.css'
import { Checklist } from './Checklist.tsx'
import { Diagnosis, type GoalProps } from './Diagnosis.tsx'
import { type Attempt, useAttempt } from './useAttempt.ts'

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

/** Time by which the goal's conditions are met and the scenario's own events are over. */
function resultVisibleAtMs({ scenario }: Lesson, { items }: Verdict): number {
  const reached = items.map(({ finding }) => (finding?.is === 'reached' ? finding.atMs : 0))
  return [...reached, ...(scenario.actions ?? []).map(({ atMs = 0 }) => atMs)].reduce((a, b) => Math.max(a, b), 0)
}

function Status({ outcome, why }: Attempt): ReactNode {
  const { t, duration } = useWords('challenge')
  return (
    <p className={styles.status} data-outcome={outcome}>
      <output>{outcome === 'error' ? t('goal.error', { why }) : t(`goal.${outcome}`)}</output>
      {outcome === 'open' ? <small>{t('goal.lasts', { time: duration(HOLD_MS) })}</small> : null}
    </p>
  )
}

/** The newest help is at the end, and is scrolled into view. */
function HelpList({ shown }: { readonly shown: readonly Help[] }): ReactNode {
  const { t, colon, lang } = useWords('challenge')
  const count = shown.length
  const last = useScrollIntoView<HTMLParagraphElement>(count > 0, count)
  return shown.map(({ kind, text }, i) => (
    <p key={i} ref={i === count - 1 ? last : null} className={styles.help} data-help>
      <b>{`${kind === 'hint' ? t('goal.hintLabel', { n: i + 1 }) : t(`goal.${kind}`)}${colon}`}</b>
      {documentText(text, lang)}
    </p>
  ))
}

function SolvedButtons({ lesson, atMs }: { readonly lesson: Lesson; readonly atMs: number }): ReactNode {
  const app = useApp()
  const { t } = useWords('challenge')
  const isResultAhead = useSession(({ cursor, playing }) => !playing && cursor.at < atMs)
  const { id, difficulty } = lesson
  const isBuiltInChallenge = id !== undefined && Boolean(difficulty)
  return (
    <>
      {isResultAhead ? <Button onClick={() => void playToTime(app, atMs)}>{t('goal.result')}</Button> : null}
      <CommandButton id="copyLink" variant="outline">
        {t('goal.copy')}
      </CommandButton>
      {isBuiltInChallenge ? (
        <Button variant="primary" onClick={() => void openNextChallenge(app, id)}>
          {t('goal.next')}
        </Button>
      ) : null}
    </>
  )
}

/** Returns a function that opens the sample solution (false if invalid). Once checked, it plays up to its result. */
function useSampleSolution({ lesson, goal }: GoalProps, { outcome, verdict }: Attempt): () => boolean {
  const app = useApp()
  const isPlayPending = useRef(false)
  useEffect(() => {
    if (!isPlayPending.current || outcome !== 'watched' || !verdict) return
    isPlayPending.current = false
    void playToTime(app, resultVisibleAtMs(lesson, verdict))
  }, [app, lesson, outcome, verdict])
  return () => {
    isPlayPending.current = goal.solution !== undefined && openSampleSolution(app, lesson, goal.solution)
    return isPlayPending.current
  }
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

/** Reveals the help piece by piece. `shown` is what was revealed, or only the cause once the goal is reached. */
function useHelp(goal: Goal, isSolved: boolean, openSolution: () => boolean) {
  const { t } = useWords('challenge')
  const [revealedCount, setRevealedCount] = useState(() => revealedHelp(goal))
  const [isSolutionInvalid, setSolutionInvalid] = useState(false)
  const allHelp = helpOf(goal)
  const shown = allHelp.filter(({ kind }, i) => (isSolved ? kind === 'cause' : i < revealedCount))
  const hasCause = shown.some(({ kind }) => kind === 'cause')
  // Tells other panels that the cause is revealed. `true` replaces the state instead of merging it.
  useEffect(() => explainedGoal.setState(hasCause ? goal : null, true), [goal, hasCause])

  // When all is revealed, the solution can be watched again.
  const next = allHelp[revealedCount] ?? allHelp.find(({ kind }) => kind === 'solution')
  const revealNext = (): void => {
    const count = Math.min(revealedCount + 1, allHelp.length)
    setRevealedCount(count)
    saveRevealedHelp(goal, count)
    if (next?.kind === 'solution') setSolutionInvalid(!openSolution())
  }
  const nextLabel = next && t(REVEAL_LABELS[next.kind], { n: revealedCount + 1, total: goal.hints?.length ?? 0 })
  return { shown, nextLabel, revealNext, isSolutionInvalid }
}

/** `children`: the text of the lesson page that sets the goal. */
export function GoalPanel({ lesson, goal, children }: GoalProps & { readonly children: ReactNode }): ReactNode {
  const { t } = useWords('challenge')
  const attempt = useAttempt(lesson, goal)
  const openSolution = useSampleSolution({ lesson, goal }, attempt)
  const panel = useOpeningFocus(lesson)
  const canUndo = useSession((session) => canUndoOrRedo(session, 'undo'))
  const { outcome, verdict } = attempt
  const help = useHelp(goal, outcome === 'solved', openSolution)
  return (
    <div ref={panel} tabIndex={-1} className={styles.goal}>
      <div className={styles.story}>
        {children}
        <HelpList shown={help.shown} />
        {help.isSolutionInvalid ? <p role="alert">{t('goal.badSolution')}</p> : null}
      </div>
      <div className={styles.judged}>
        <Status {...attempt} />
        <Checklist goal={goal} verdict={verdict} />
      </div>
      {outcome === 'open' && verdict ? <Diagnosis lesson={lesson} goal={goal} verdict={verdict} /> : null}
      <div className={styles.buttons}>
        <CommandButton id="undo" variant="outline" isOff={!canUndo}>
          {t('goal.undo')}
        </CommandButton>
        <CommandButton id="startAgain" variant="outline" />
        {outcome === 'solved' && verdict ? (
          <SolvedButtons lesson={lesson} atMs={resultVisibleAtMs(lesson, verdict)} />
        ) : (
          <>
            <CommandButton id="editor" variant="outline">
              {t('goal.edit')}
            </CommandButton>
            {help.nextLabel && outcome !== 'watched' ? (
              <Button onClick={help.revealNext}>{help.nextLabel}</Button>
            ) : null}
          </>
        )}
      </div>
    </div>
  )
}
