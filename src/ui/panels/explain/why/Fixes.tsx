/**
 * Lists fixes for a waiting app or framework (the subject). A fix is a change of the scenario, such as one more agent,
 * that ends the wait. Each has a button that opens the changed run as a new branch.
 *
 * A worker finds the fixes by simulating one change after another. Its result (`Remedies`) also says what happens
 * `next` if nothing is changed, which we show above the list.
 */
import type { Words } from '#content/locales/words.ts'
import { effectText, priceText } from '#derive/text/fixText.ts'
import { hasForecast, loopOf, nextText, toldChange, withoutFixText } from '#derive/text/nextText.ts'
import { diagnose, pendingWorkloadOf } from '#derive/why/explain.ts'
import { isCrashLooping } from '#derive/why/failures.ts'
import type { Fix, Remedies } from '#model/fixes.ts'
import type { Subject } from '#model/explanation.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { currentBranch, type Cursor } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { waitUntil } from '#store/session/waitUntil.ts'
import { type ReactNode, useId, useMemo } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { useKeyedState } from '../../../widgets/useKeyedState.ts'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Unbroken } from '../../../widgets/Unbroken.tsx'
import { useWorkerAnswer } from '../../../widgets/useWorkerAnswer.ts'
import { fixText } from './displayText.ts'
import styles from './why.module.css'

/** Virtual ms that a new branch continues after the waiting task has launched. */
const RUN_PAST_LAUNCH_MS = 30_000

interface FixesProps {
  readonly subject: Subject
  /** The scenario and the moment that the changes are tried on. */
  readonly document: ScenarioDocument
  readonly cursor: Cursor
  /** Whether the page already has a button for a fix, which is then left out of the list. */
  readonly isShownElsewhere?: (fix: Fix) => boolean
}

export function Fixes(props: FixesProps): ReactNode {
  const { t } = useWords('why')
  const isLessonChallenge = useOpenPanels(({ lesson, part }) => lesson?.parts[part]?.goal !== undefined)
  return isLessonChallenge ? <p className="muted">{t('fixesHidden')}</p> : <FixSearch {...props} />
}

/** Runs the search in a worker, and returns its results as they come in. Stopping it keeps the fixes found so far. */
function useFixSearch({ subject, cursor, document }: FixesProps) {
  const scenarioJson = useMemo(() => printScenario(document), [document])
  // The ordinal is the index of a trace record; it is negative before the first record.
  const record = cursor.ordinal < 0 ? {} : { record: cursor.ordinal }
  const question = { kind: 'fixes', text: scenarioJson, subject, at: Math.floor(cursor.at), ...record } as const
  // This state is reset when its key changes, so that another question starts a new search.
  const [fixesAtStop, setFixesAtStop] = useKeyedState<readonly Fix[]>(JSON.stringify([subject, cursor]) + scenarioJson)
  const isStopped = fixesAtStop !== undefined
  const request = useWorkerAnswer(isStopped ? null : question)
  const partialResult = request.state === 'asking' ? request.part : undefined
  const remedies = request.state === 'answered' ? request.answer : partialResult
  const fixes = fixesAtStop ?? remedies?.fixes ?? []
  return { request, remedies, fixes, isStopped, stop: () => setFixesAtStop(fixes) }
}

function FixSearch(props: FixesProps): ReactNode {
  const { subject, cursor } = props
  const words = useWords('why')
  const { trace, scenario } = currentBranch(useApp().store.getState())
  const { request, remedies, fixes, isStopped, stop } = useFixSearch(props)
  if (request.state === 'failed') return <output className="muted">{words.t('failed', { why: request.why })}</output>
  const moment = { trace, scenario, ...cursor }
  const waitCause = diagnose(moment, subject).why
  const { serving = 0, framework = '', appState } = pendingWorkloadOf(moment, subject) ?? {}
  // Of an app in a crash loop, the caption says already that it keeps failing.
  const isLoopToldAbove =
    props.isShownElsewhere &&
    remedies &&
    loopOf(remedies) &&
    appState &&
    isCrashLooping(moment, { framework, point: appState })
  // The explanation of a launch backoff, above this list, already quotes the message with which the tasks fail.
  const isFailureQuotedAbove = waitCause === 'Backoff'
  const note = request.state === 'answered' ? resultNote(words, request.answer, isFailureQuotedAbove) : ''
  return (
    <>
      {waitCause !== null && remedies && hasForecast(remedies) && !isLoopToldAbove ? (
        <NextEvent remedies={remedies} atMs={cursor.at} running={serving} />
      ) : null}
      <FixList {...props} found={fixes} />
      {request.state === 'asking' && !isStopped ? <Progress {...remedies} onStop={stop} /> : null}
      {isStopped || note ? <output className="muted">{note || words.t('stopped')}</output> : null}
    </>
  )
}

function extendPastLaunch(document: ScenarioDocument, launchesAtMs: number): ScenarioDocument {
  const { untilMs } = document
  if (typeof untilMs !== 'number' || untilMs > launchesAtMs) return document
  return { ...document, untilMs: launchesAtMs + RUN_PAST_LAUNCH_MS }
}

function FixButton({ document, cursor, fix }: FixesProps & { readonly fix: Fix }): ReactNode {
  const app = useApp()
  const words = useWords('why')
  const text = fixText(words, fix)
  const price = priceText(words, fix)
  const open = (): void => {
    const patched = applyPatch(document, fix.change)
    if (!patched.ok) return
    closeDialog(app.panels)
    const atMs = fix.observed?.atMs ?? fix.launchesAtMs
    const changed = extendPastLaunch(patched.value as ScenarioDocument, atMs)
    // The branch is named after the fix. We keep what `fixText` needs, to write the name again in another language.
    const textInputs = { is: 'fix', does: fix.does, facts: fix.facts, ...(fix.also && { also: fix.also }) } as const
    const branchName = { text, lang: words.lang, from: textInputs }
    openBranch(app, changed, branchName, { atMs })
  }
  const descriptionId = useId()
  return (
    <li>
      <button
        type="button"
        className={styles.fix}
        onClick={open}
        aria-label={words.t('openOf', { fix: text })}
        aria-describedby={descriptionId}
      >
        <b>{text}</b>
        <span id={descriptionId}>
          {effectText(words, fix, cursor.at)} {price === null ? null : <strong>{price}</strong>}
        </span>
      </button>
    </li>
  )
}

function FixList({ found, ...props }: FixesProps & { readonly found: readonly Fix[] }): ReactNode {
  const { t } = useWords('why')
  const fixes = found.filter((fix) => !props.isShownElsewhere?.(fix))
  if (fixes.length === 0) return null
  return (
    <section className="stack" aria-label={t('fixes')}>
      <h3 className="subheading">
        {t('fixes')} <small>· {t('fixesNote')}</small>
      </h3>
      <ul className="stack">
        {fixes.map((fix) => (
          <FixButton key={JSON.stringify(fix.change)} {...props} fix={fix} />
        ))}
      </ul>
    </section>
  )
}

interface NextEventProps {
  readonly remedies: Remedies
  readonly atMs: number
  readonly running: number
}

/** What happens next after `atMs` if nobody acts, with a button that jumps to its time. */
function NextEvent({ remedies, atMs, running }: NextEventProps): ReactNode {
  const next = toldChange(remedies)
  const app = useApp()
  const words = useWords('fixes')
  const seconds = (ms: number): string => words.number(ms / 1000, 1)
  const goTo = (toMs: number): void => {
    closeDialog(app.panels)
    // If the scenario has actions before `toMs`, the jump happens in a new branch without them.
    const branchName = branchNameFromFeatureText(words, 'fixes', 'next.branch', { at: seconds(atMs) })
    waitUntil(app, atMs, toMs, branchName)
  }
  return (
    <div className="stack" data-next={remedies.next?.event ?? 'nothing'}>
      <p>
        <Unbroken text={nextText(words, remedies, running)} />
      </p>
      {next ? <Button onClick={() => goTo(next.atMs)}>{words.t('next.go', { at: seconds(next.atMs) })}</Button> : null}
    </div>
  )
}

/** Says that the wait ends by itself, or that no change helped. */
function resultNote(words: Words, remedies: Remedies, isFailureQuotedAbove: boolean): string {
  const { t, gap } = words.with('why')
  const { fixes, launchesAnywayAtMs, changesTried, changesSkipped = 0, failsAnyway: failureMessage } = remedies
  const outlook = withoutFixText(words, remedies)
  if (launchesAnywayAtMs !== null) return outlook ?? ''
  const notes = outlook === null ? [] : [outlook]
  if (fixes.length === 0 && changesTried > 0) {
    const quotesFailure = failureMessage !== undefined && !isFailureQuotedAbove
    notes.push(quotesFailure ? t('noneLasts', { message: failureMessage }) : t('none', { count: changesTried }))
  }
  if (changesSkipped > 0) notes.push(t('skipped', { count: changesSkipped }))
  return notes.join(gap)
}

/** Progress of the search, with a button that ends it. */
function Progress(props: Partial<Remedies> & { readonly onStop: () => void }): ReactNode {
  const { changesTried = 0, changesPlanned = 0, onStop } = props
  const hasMore = changesTried < changesPlanned
  const { t } = useWords('why')
  return (
    <p className="muted">
      <output>{hasMore ? t('searchingOn', { n: changesTried + 1, count: changesPlanned }) : t('searching')}</output>{' '}
      <Button variant="bare" onClick={onStop}>
        {t('stop')}
      </Button>
    </p>
  )
}
