/**
 * Lists fixes for a waiting app or framework (the subject). A fix is a change of the scenario, such as one more agent,
 * that ends the wait. Each has a button that applies it.
 *
 * A worker finds the fixes by simulating one change after another. Its result (`Remedies`) also says what happens
 * `next` if nothing is changed, which we show above the list.
 */
import type { Words } from '#content/locales/words.ts'
import { triedText } from '#narration/text/fixText.ts'
import { endsByItself, hasForecast, nextText, toldChange, withoutFixText } from '#narration/text/nextText.ts'
import { diagnose } from '#facts/why/explain.ts'
import type { InstanceFindings } from '#facts/why/instanceFindings.ts'
import type { Remedies } from '#model/fixes.ts'
import { currentBranch } from '#store/session/session.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { waitUntil } from '#store/session/waitUntil.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { ChoiceList } from '../../../widgets/ChoiceList.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Unbroken } from '../../../widgets/Unbroken.tsx'
import { useSteadyQuestion } from '../../../widgets/useSteadyQuestion.ts'
import { fixChoice, type FixQuestion, useFixSearch } from './fixSearch.ts'

export function Fixes(props: FixQuestion): ReactNode {
  const { t } = useWords('why')
  return useHidesFixes() ? <p className="muted">{t('fixesHidden')}</p> : <FixSearch {...props} />
}

/** At a lesson's goal or in a challenge, the learner is to find the fix. */
export function useHidesFixes(): boolean {
  return useOpenPanels(({ lesson, part }) => lesson?.parts[part]?.goal !== undefined)
}

function FixSearch(latest: FixQuestion): ReactNode {
  const question = useSteadyQuestion(latest, JSON.stringify([latest.subject, latest.cursor]))
  const { subject, cursor } = question
  const app = useApp()
  const words = useWords('why')
  const { trace, scenario } = currentBranch(app.store.getState())
  const { request, remedies, fixes, now, isStopped, stop } = useFixSearch(question)
  if (request.state === 'failed') return <output className="muted">{words.t('failed', { why: request.why })}</output>
  // The explanation of a launch backoff, above this list, already quotes the message with which the tasks fail.
  const isFailureQuotedAbove = diagnose({ trace, scenario, ...cursor }, subject).why === 'Backoff'
  const note = request.state === 'answered' ? resultNote(words, request.answer, now, isFailureQuotedAbove) : ''
  return (
    <>
      {remedies ? <Forecast {...question} remedies={remedies} now={now} /> : null}
      {fixes.length === 0 ? null : (
        <section className="stack" aria-label={words.t('fixes')}>
          <h3 className="subheading">{words.t('fixes')}</h3>
          <ChoiceList choices={fixes.map((fix) => fixChoice(app, words, question, fix, now))} />
        </section>
      )}
      {request.state === 'asking' && !isStopped ? <Progress {...remedies} onStop={stop} /> : null}
      {isStopped || note ? <output className="muted">{note || words.t('stopped')}</output> : null}
    </>
  )
}

interface ForecastProps extends FixQuestion {
  readonly remedies: Remedies
  readonly now: InstanceFindings
}

/** What happens next if nobody acts, with a button that jumps to its time. */
export function Forecast({ subject, cursor, remedies, now }: ForecastProps): ReactNode {
  const atMs = cursor.at
  const next = toldChange(remedies)
  const app = useApp()
  const words = useWords('fixes')
  const { trace, scenario } = currentBranch(app.store.getState())
  const moment = { trace, scenario, ...cursor }
  const text = hasForecast(remedies) && nextText(words, remedies, now)
  if (!text || diagnose(moment, subject).why === null) return null
  const seconds = (ms: number): string => words.number(ms / 1000, 1)
  const goTo = (toMs: number): void => {
    closeDialog(app.panels)
    // If the scenario has actions before `toMs`, the jump happens in a new branch without them.
    const branchName = branchNameFromFeatureText(words, 'fixes', 'next.branch', { at: seconds(atMs) })
    waitUntil(app, atMs, toMs, branchName)
  }
  return (
    <p data-next={remedies.next?.event ?? 'nothing'}>
      <Unbroken text={text} />{' '}
      {next ? (
        <Button variant="link" onClick={() => goTo(next.atMs)}>
          {words.t('next.go', { at: seconds(next.atMs) })}
        </Button>
      ) : null}
    </p>
  )
}

/** Says that the wait ends by itself, or what was tried in vain. */
function resultNote(words: Words, remedies: Remedies, now: InstanceFindings, isFailureQuotedAbove: boolean): string {
  const { t, gap } = words.with('why')
  const { launchesAnywayAtMs, tried, changesSkipped = 0, failsAnyway: failureMessage } = remedies
  const outlook = withoutFixText(words, remedies, now)
  if (launchesAnywayAtMs !== null || endsByItself(remedies)) return outlook ?? ''
  const notes = outlook === null ? [] : [outlook]
  if (tried) notes.push(triedText(words, tried))
  if (failureMessage !== undefined && !isFailureQuotedAbove) notes.push(t('noneLasts', { message: failureMessage }))
  if (changesSkipped > 0) notes.push(t('skipped', { count: changesSkipped }))
  return notes.join(gap)
}

/** Progress of the search, with a button that ends it. */
export function Progress(props: Partial<Remedies> & { readonly onStop: () => void }): ReactNode {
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
