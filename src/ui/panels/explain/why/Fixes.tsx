/**
 * Lists fixes for a waiting app or framework. A worker finds them by simulating changes to the scenario (`Remedies` is
 * its result). Each fix has a button that opens the changed run as a new branch.
 */
import type { Fix, Remedies } from '#model/fixes.ts'
import type { Subject } from '#model/explanation.ts'
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import { joinClauses, displacesText, launchText, timingText } from '#derive/text/fixText.ts'
import { launchBeyondNext } from '#derive/text/nextText.ts'
import { diagnose } from '#derive/why/explain.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { currentBranch, type Cursor } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useId, useMemo, useState } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { NextChange } from './NextChange.tsx'
import { useWorkerAnswer } from './useWorkerAnswer.ts'
import { fixText } from './whyText.ts'
import styles from './why.module.css'

/** Virtual ms that a new branch continues after the launch. */
const RUN_PAST_LAUNCH_MS = 30_000

function extendPastLaunch(document: ScenarioDocument, launchesAtMs: number): ScenarioDocument {
  const { untilMs } = document
  if (typeof untilMs !== 'number' || untilMs > launchesAtMs) return document
  return { ...document, untilMs: launchesAtMs + RUN_PAST_LAUNCH_MS }
}

/** The scenario and the moment that the changes were tried on. */
interface Baseline {
  readonly document: ScenarioDocument
  readonly cursor: Cursor
}

function FixButton({ document, cursor, fix }: Baseline & { readonly fix: Fix }): ReactNode {
  const app = useApp()
  const words = useWords(WHY_TEXTS)
  const text = fixText(words, fix)
  const when = joinClauses(words, [timingText(words, fix, cursor.at), launchText(words, fix, cursor.at)])
  const displacedText = displacesText(words, fix)
  const open = (): void => {
    const patched = applyPatch(document, fix.change)
    if (!patched.ok) return
    closeDialog(app.panels)
    const changed = extendPastLaunch(patched.value as ScenarioDocument, fix.launchesAtMs)
    const from = { is: 'fix', does: fix.does, facts: fix.facts, ...(fix.also && { also: fix.also }) } as const
    openBranch(app, changed, { text, lang: words.lang, from }, { atMs: fix.launchesAtMs })
  }
  const description = useId()
  return (
    <li>
      <button
        type="button"
        className={styles.fix}
        onClick={open}
        aria-label={words.t('openOf', { fix: text })}
        aria-describedby={description}
      >
        <b>{text}</b>
        <span id={description}>
          {when} {displacedText === null ? null : <strong>{displacedText}</strong>}
        </span>
      </button>
    </li>
  )
}

function FixList({ fixes, ...baseline }: Baseline & { readonly fixes: readonly Fix[] }): ReactNode {
  const { t } = useWords(WHY_TEXTS)
  if (fixes.length === 0) return null
  return (
    <section className="stack" aria-label={t('fixes')}>
      <h3 className="subheading">
        {t('fixes')} <small>· {t('fixesNote')}</small>
      </h3>
      <ul className="stack">
        {fixes.map((fix) => (
          <FixButton key={JSON.stringify(fix.change)} {...baseline} fix={fix} />
        ))}
      </ul>
    </section>
  )
}

/** Says that the wait ends by itself, or that no change helped. `isFailing`: the failure is already quoted above. */
function SearchResultNote({
  remedies,
  isFailing,
}: {
  readonly remedies: Remedies
  readonly isFailing: boolean
}): ReactNode {
  const { t, number, gap } = useWords(WHY_TEXTS)
  const { fixes, launchesAnywayAtMs, changesTried, changesSkipped = 0, failsAnyway } = remedies
  // When it would launch without any fix; null if never, or if `NextChange` already tells of that launch.
  const anywayMs = launchBeyondNext(remedies)
  if (anywayMs !== null) return <output className="muted">{t('byItself', { s: number(anywayMs / 1000, 1) })}</output>
  if (launchesAnywayAtMs !== null) return null
  const noFixText =
    failsAnyway === undefined || isFailing
      ? t('none', { count: changesTried })
      : t('noneLasts', { message: failsAnyway })
  const notes = [
    ...(fixes.length === 0 && changesTried > 0 ? [noFixText] : []),
    ...(changesSkipped > 0 ? [t('skipped', { count: changesSkipped })] : []),
  ]
  return notes.length === 0 ? null : <output className="muted">{notes.join(gap)}</output>
}

/** Progress of the search, with a button that ends it. */
function Progress({ part, onStop }: { readonly part: Remedies | undefined; readonly onStop: () => void }): ReactNode {
  const { t } = useWords(WHY_TEXTS)
  const { changesTried = 0, changesPlanned = 0 } = part ?? {}
  return (
    <p className="muted">
      <output>
        {changesTried < changesPlanned
          ? t('searchingOn', { n: changesTried + 1, count: changesPlanned })
          : t('searching')}
      </output>{' '}
      <Button variant="bare" onClick={onStop}>
        {t('stop')}
      </Button>
    </p>
  )
}

/** `isOffered`: whether the page has another button for a fix. */
type FixesProps = Baseline & { readonly subject: Subject; readonly isOffered?: (fix: Fix) => boolean }

function Search({ subject, cursor, document, isOffered }: FixesProps): ReactNode {
  const { t } = useWords(WHY_TEXTS)
  const { trace, scenario } = currentBranch(useApp().store.getState())
  const text = useMemo(() => printScenario(document), [document])
  const record = cursor.ordinal < 0 ? {} : { record: cursor.ordinal }
  const question = { kind: 'fixes', text, subject, at: Math.floor(cursor.at), ...record } as const
  const key = JSON.stringify([subject, cursor])
  const [stopped, setStopped] = useState<{ key: string; text: string; fixes: readonly Fix[] } | null>(null)
  const isStopped = stopped?.key === key && stopped.text === text
  const request = useWorkerAnswer(isStopped ? null : question)
  const notYetOffered = (fixes: readonly Fix[]): readonly Fix[] => fixes.filter((fix) => !isOffered?.(fix))
  if (isStopped)
    return (
      <>
        <FixList fixes={notYetOffered(stopped.fixes)} document={document} cursor={cursor} />
        <output className="muted">{t('stopped')}</output>
      </>
    )
  if (request.state === 'failed') return <output className="muted">{t('failed', { why: request.why })}</output>
  const { why } = diagnose({ trace, scenario, ...cursor }, subject)
  const remedies = request.state === 'answered' ? request.answer : request.part
  return (
    <>
      {why !== null && remedies?.next !== undefined ? <NextChange next={remedies.next} atMs={cursor.at} /> : null}
      {remedies ? <FixList fixes={notYetOffered(remedies.fixes)} document={document} cursor={cursor} /> : null}
      {request.state === 'answered' ? (
        <SearchResultNote remedies={request.answer} isFailing={why === 'Backoff'} />
      ) : (
        <Progress part={remedies} onStop={() => setStopped({ key, text, fixes: remedies?.fixes ?? [] })} />
      )}
    </>
  )
}

export function Fixes(props: FixesProps): ReactNode {
  const { t } = useWords(WHY_TEXTS)
  const isLessonChallenge = useOpenPanels(({ lesson, part }) => lesson?.parts[part]?.goal !== undefined)
  return isLessonChallenge ? <p className="muted">{t('fixesHidden')}</p> : <Search {...props} />
}
