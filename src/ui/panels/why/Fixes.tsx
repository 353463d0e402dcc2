/**
 * Changes that would help, each with a button that opens the changed run as a branch; or the time at which the app runs
 * without a change.
 */
import type { Fix, Remedies, Subject } from '#model/questions.ts'
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import { applyPatch } from '#model/patch.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import { openBranch } from '#store/session/openBranch.ts'
import type { Cursor } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useMemo } from 'react'
import { useApp, useWords } from '../../widgets/context.ts'
import { useAsked } from './useAsked.ts'
import { fixText } from './whyText.ts'
import styles from './why.module.css'

/** Maximum time until the launch, s, for a change to count as a solution. Source: study/why/fixes.ts. */
const HORIZON_S = 150
/** Virtual ms that a new branch continues after the launch. */
const AFTER_MS = 30_000

function longEnough(document: ScenarioDocument, launchesAtMs: number): ScenarioDocument {
  const { untilMs } = document
  if (typeof untilMs !== 'number' || untilMs > launchesAtMs) return document
  return { ...document, untilMs: launchesAtMs + AFTER_MS }
}

function One({ document, fix }: { readonly document: ScenarioDocument; readonly fix: Fix }): ReactNode {
  const app = useApp()
  const words = useWords()
  const say = useWords(WHY_TEXTS).t
  const text = fixText(words, fix.does, fix.facts)
  const open = (): void => {
    const patched = applyPatch(document, fix.change)
    if (!patched.ok) return
    closeDialog(app.panels)
    const changed = longEnough(patched.value as ScenarioDocument, fix.launchesAtMs)
    openBranch(
      app,
      changed,
      { text, lang: words.lang, from: { is: 'fix', does: fix.does, facts: fix.facts } },
      { atMs: fix.launchesAtMs },
    )
  }
  return (
    <li>
      <button type="button" className={styles.fix} onClick={open} aria-label={say('openOf', { fix: text })}>
        <b>{text}</b>
        <span>{say('at', { s: words.number(fix.launchesAtMs / 1000, 1) })}</span>
      </button>
    </li>
  )
}

/** Whether the app will be launched anyway, so that no changes were tried. */
function isComing({ fixes, launchesAnywayAtMs, changesTried }: Remedies): boolean {
  return fixes.length === 0 && changesTried === 0 && launchesAnywayAtMs !== null
}

function List({ fixes, document }: { readonly fixes: readonly Fix[]; readonly document: ScenarioDocument }): ReactNode {
  const say = useWords(WHY_TEXTS).t
  if (fixes.length === 0) return null
  return (
    <section className={styles.part} aria-label={say('fixes')}>
      <h3 className={styles.sub}>
        {say('fixes')} <small>{say('fixesNote')}</small>
      </h3>
      <ul className={styles.fixes}>
        {fixes.map((fix) => (
          <One key={JSON.stringify(fix.change)} document={document} fix={fix} />
        ))}
      </ul>
    </section>
  )
}

function Note({ remedies }: { readonly remedies: Remedies }): ReactNode {
  const say = useWords(WHY_TEXTS).t
  const { number } = useWords()
  const { fixes, launchesAnywayAtMs, changesTried } = remedies
  const anyway = launchesAnywayAtMs === null ? null : number(launchesAnywayAtMs / 1000, 1)
  if (anyway !== null)
    return (
      <output className={styles.note}>{say(isComing(remedies) ? 'byItself' : 'byItselfLate', { s: anyway })}</output>
    )
  if (fixes.length > 0 || changesTried === 0) return null
  return <output className={styles.note}>{say('none', { count: changesTried, s: HORIZON_S })}</output>
}

export function Fixes({
  subject,
  cursor,
  document,
}: {
  readonly subject: Subject
  readonly cursor: Cursor
  readonly document: ScenarioDocument
}): ReactNode {
  const say = useWords(WHY_TEXTS).t
  const text = useMemo(() => printScenario(document), [document])
  const record = cursor.ordinal < 0 ? {} : { record: cursor.ordinal }
  const [asked] = useAsked([{ kind: 'fixes', text, subject, at: Math.floor(cursor.at), ...record }])
  if (asked?.state === 'failed') return <output className={styles.note}>{say('failed', { why: asked.why })}</output>
  const remedies = asked?.state === 'answered' ? asked.answer : asked?.part
  return (
    <>
      {remedies ? <List fixes={remedies.fixes} document={document} /> : null}
      {asked?.state === 'answered' ? (
        <Note remedies={asked.answer} />
      ) : (
        <output className={styles.note}>{say(remedies ? 'searchingOn' : 'searching')}</output>
      )}
    </>
  )
}
