/**
 * Lists fixes for a waiting app or framework. A worker finds them by simulating changes to the scenario (`Remedies` is
 * its result). Each fix has a button that opens the changed run as a new branch.
 */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import type { Words } from '#content/locales/words.ts'
import { FIXES_TEXTS } from '#content/locales/features/fixes.ts'
import { joinClauses, displacesText, launchText, timingText } from '#derive/text/fixText.ts'
import { launchBeyondNext, nextText } from '#derive/text/nextText.ts'
import { diagnose } from '#derive/why/explain.ts'
import type { Fix, Remedies } from '#model/fixes.ts'
import type { Subject } from '#model/explanation.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { Next } from '#model/next.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { currentBranch, type Cursor } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { waitUntil } from '#store/session/waitUntil.ts'
import { type ReactNode, useId, useMemo } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { useStateFor } from '../../../widgets/useStateFor.ts'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Unbroken } from '../../../widgets/Unbroken.tsx'
import { useWorkerAnswer } from './useWorkerAnswer.ts'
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
  readonly isOffered?: (fix: Fix) => boolean
}

export function Fixes(props: FixesProps): ReactNode {
  const { t } = useWords(WHY_TEXTS)
  const isLessonChallenge = useOpenPanels(({ lesson, part }) => lesson?.parts[part]?.goal !== undefined)
  return isLessonChallenge ? <p className="muted">{t('fixesHidden')}</p> : <FixSearch {...props} />
}

/** Shows the worker's results as they come in. The user may stop the search. */
function FixSearch(props: FixesProps): ReactNode {
  const { subject, cursor, document } = props
  const words = useWords(WHY_TEXTS)
  const { trace, scenario } = currentBranch(useApp().store.getState())
  const scenarioJson = useMemo(() => printScenario(document), [document])
  // The ordinal is the index of a trace record; it is negative before the first record.
  const record = cursor.ordinal < 0 ? {} : { record: cursor.ordinal }
  const question = { kind: 'fixes', text: scenarioJson, subject, at: Math.floor(cursor.at), ...record } as const
  // The fixes that had been found when the user stopped the search; undefined again for another question.
  const [fixesAtStop, stopWith] = useStateFor<readonly Fix[]>(JSON.stringify([subject, cursor]) + scenarioJson)
  const request = useWorkerAnswer(fixesAtStop ? null : question)
  if (request.state === 'failed') return <output className="muted">{words.t('failed', { why: request.why })}</output>
  const { why } = diagnose({ trace, scenario, ...cursor }, subject)
  const remedies = request.state === 'answered' ? request.answer : request.part // `part`: the results so far
  const found = fixesAtStop ?? remedies?.fixes ?? []
  const isFailureQuotedAbove = why === 'Backoff'
  const note = request.state === 'answered' ? resultNote(words, request.answer, isFailureQuotedAbove) : ''
  return (
    <>
      {why !== null && remedies?.next !== undefined ? <NextEvent next={remedies.next} atMs={cursor.at} /> : null}
      <FixList {...props} found={found} />
      {request.state === 'asking' && !fixesAtStop ? <Progress {...remedies} onStop={() => stopWith(found)} /> : null}
      {fixesAtStop || note ? <output className="muted">{note || words.t('stopped')}</output> : null}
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
  const words = useWords(WHY_TEXTS)
  const text = fixText(words, fix)
  const timingSentence = joinClauses(words, [timingText(words, fix, cursor.at), launchText(words, fix, cursor.at)])
  const displacedText = displacesText(words, fix)
  const open = (): void => {
    const patched = applyPatch(document, fix.change)
    if (!patched.ok) return
    closeDialog(app.panels)
    const changed = extendPastLaunch(patched.value as ScenarioDocument, fix.launchesAtMs)
    // `from` keeps the parts of the fix's label, so that the branch's name can be translated later.
    const from = { is: 'fix', does: fix.does, facts: fix.facts, ...(fix.also && { also: fix.also }) } as const
    openBranch(app, changed, { text, lang: words.lang, from }, { atMs: fix.launchesAtMs })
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
          {timingSentence} {displacedText === null ? null : <strong>{displacedText}</strong>}
        </span>
      </button>
    </li>
  )
}

function FixList({ found, ...props }: FixesProps & { readonly found: readonly Fix[] }): ReactNode {
  const { t } = useWords(WHY_TEXTS)
  const fixes = found.filter((fix) => !props.isOffered?.(fix))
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

/** What happens next after `atMs` if nobody acts, with a button that jumps to its time. */
function NextEvent({ next, atMs }: { readonly next: Next | null; readonly atMs: number }): ReactNode {
  const app = useApp()
  const words = useWords(FIXES_TEXTS)
  const seconds = (ms: number): string => words.number(ms / 1000, 1)
  const goTo = (toMs: number): void => {
    closeDialog(app.panels)
    waitUntil(app, atMs, toMs, branchNameFromFeatureText(words, FIXES_TEXTS, 'next.branch', { at: seconds(atMs) }))
  }
  return (
    <div className="stack" data-next={next?.event ?? 'nothing'}>
      <p>
        <Unbroken text={nextText(words, next)} />
      </p>
      {next ? <Button onClick={() => goTo(next.atMs)}>{words.t('next.go', { at: seconds(next.atMs) })}</Button> : null}
    </div>
  )
}

/** Says that the wait ends by itself, or that no change helped. */
function resultNote(words: Words, remedies: Remedies, isFailureQuotedAbove: boolean): string {
  const { t, number, gap } = words.with(WHY_TEXTS)
  const { fixes, launchesAnywayAtMs, changesTried, changesSkipped = 0, failsAnyway: failureMessage } = remedies
  if (launchesAnywayAtMs !== null) {
    const isShownAsNextEvent = launchBeyondNext(remedies) === null
    return isShownAsNextEvent ? '' : t('byItself', { s: number(launchesAnywayAtMs / 1000, 1) })
  }
  const notes: string[] = []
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
  const { t } = useWords(WHY_TEXTS)
  return (
    <p className="muted">
      <output>{hasMore ? t('searchingOn', { n: changesTried + 1, count: changesPlanned }) : t('searching')}</output>{' '}
      <Button variant="bare" onClick={onStop}>
        {t('stop')}
      </Button>
    </p>
  )
}
