/**
 * Dialog that explains why an app or framework waits: the main cause, a picture, changes that help, the failed checks;
 * or how an offer was allocated.
 */
import { WHY_TEXTS } from '#content/locales/features/why.ts'
import { warningSentence } from '#content/locales/warningText.ts'
import { existingApps } from '#derive/cluster/apps.ts'
import { failureSentences, hasNoTasksLeft } from '#derive/text/failureText.ts'
import { obstaclesText, withoutMessage } from '#derive/text/whyText.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { explain } from '#derive/why/explain.ts'
import type { Explanation, Subject } from '#model/explanation.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { hostWarningsAt } from '#model/warnings/hosts.ts'
import { currentBranch, type Cursor, type Session } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { useApp, useGrowingBranch, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { useThrottledCursor } from '../../../widgets/moment.ts'
import { frameworkName } from '../../../widgets/names.ts'
import { Segmented } from '../../../widgets/Segmented.tsx'
import { SelectField } from '../../../widgets/Field.tsx'
import { FitPicture } from '../../inspect/cluster/FitPicture.tsx'
import { Checks } from './Checks.tsx'
import { Fixes } from './Fixes.tsx'
import { Limit } from './Limit.tsx'
import { OfferWhy } from './OfferWhy.tsx'
import { whyText } from './whyText.ts'
import styles from './why.module.css'

/**
 * The moment at which the dialog was opened, even if the cursor moves on; for a run that is still loading, its first
 * available moment.
 */
function useAskedMoment(): TraceMoment {
  const live = useThrottledCursor()
  const { trace, scenario } = useGrowingBranch()
  const [pinned, setPinned] = useState<Cursor | null>(null)
  if (pinned === null && live.ordinal >= 0 && live.ordinal < trace.count) setPinned(live)
  const { ordinal, at } = pinned ?? live
  return { trace, scenario, ordinal, at }
}

function nameOf(subject: Subject): string {
  return 'app' in subject ? subject.app : frameworkName(subject.framework)
}

function WaitSummary({ explanation, subject, framework }: Choice & { readonly explanation: Explanation }): ReactNode {
  const name = nameOf(subject)
  const words = useWords(WHY_TEXTS)
  const { wanted, running, unready = 0, old = 0 } = explanation.instances
  const counts = { running, wanted, old, all: running + unready }
  const isFailing = explanation.failures?.looping === true
  const facts = withoutMessage(explanation)
  const obstacles = obstaclesText(words, explanation)
  if (hasNoTasksLeft(explanation)) return <h3 className={styles.head}>{words.t('noTasksLeft', { name })}</h3>
  if (!explanation.waiting || explanation.why === null)
    return isFailing ? (
      <h3 className={styles.head}>{words.t('failing', { name })}</h3>
    ) : (
      <p className={styles.first}>{words.t('isWell', { name, ...counts })}</p>
    )
  return (
    <div className="stack" aria-live="polite">
      <h3 className={styles.head}>{words.t(isFailing ? 'failing' : 'waits', { name })}</h3>
      <p className={styles.first}>{whyText(words, explanation.why, facts, framework)}</p>
      {obstacles === null ? null : <p className={styles.first}>{obstacles}</p>}
      {explanation.since === null ? null : (
        <p className="muted">
          {words.t(`since${unready === 0 ? '' : 'Unready'}${old === 0 ? '' : 'Old'}`, {
            s: words.number(explanation.since / 1000, 1),
            ...counts,
          })}
        </p>
      )}
    </div>
  )
}

/** How often and how an app has failed, with Mesos' message. Shows nothing for an app without failures. */
function Failures({ explanation: { failures, facts } }: { readonly explanation: Explanation }): ReactNode {
  const words = useWords()
  if (failures === null) return null
  const [history, message, verdict] = failureSentences(words, failures, facts)
  return (
    <div className={styles.failures} data-failures={failures.kind}>
      <p>{history}</p>
      <p>
        <samp>{message}</samp>
      </p>
      {verdict === undefined ? null : <p>{verdict}</p>}
    </div>
  )
}

/** Whether to search for fixes. Not for a batch framework's failed task, which is never launched again. */
function mayHaveFixes({ waiting, failures, why }: Explanation): boolean {
  return waiting ? why !== 'NotDeployed' : failures !== null && failures.launched === undefined
}

interface Choice {
  readonly subject: Subject
  readonly framework: string
}

function SubjectDetails({ choice, moment }: { readonly choice: Choice; readonly moment: TraceMoment }): ReactNode {
  const { document } = currentBranch(useApp().store.getState())
  const { subject, framework } = choice
  const explanation = explain(moment, subject)
  const owner = { framework, app: 'app' in subject ? subject.app : null }
  const { lang } = useWords()
  const cursor = { ordinal: moment.ordinal, at: moment.at }
  return (
    <>
      <div className={styles.about}>
        <div className="stack">
          <WaitSummary explanation={explanation} {...choice} />
          <Failures explanation={explanation} />
          {hostWarningsAt(moment.scenario, owner.app ?? '', moment.at).map((one, k) => (
            <p key={k}>{warningSentence(lang, one)}</p>
          ))}
          {mayHaveFixes(explanation) ? <Fixes key={nameOf(subject)} {...{ subject, cursor, document }} /> : null}
        </div>
        {explanation.why === 'QuotaLimit' ? (
          <Limit facts={explanation.facts} />
        ) : (
          <FitPicture moment={moment} owner={owner} asks={explanation.asks} candidates={explanation.agents} />
        )}
      </div>
      <Checks explanation={explanation} />
    </>
  )
}

function choicesOf({ trace, scenario, ordinal }: TraceMoment, kind: 'app' | 'framework'): readonly Choice[] {
  if (kind === 'framework') return scenario.frameworks.map(({ id }) => ({ subject: { framework: id }, framework: id }))
  return existingApps(trace, ordinal).map(({ framework, point }) => ({ subject: { app: point.id }, framework }))
}

/** The requested app or framework, else the first that waits. */
function firstChoice(moment: TraceMoment, choices: readonly Choice[], about: string | null): Choice | undefined {
  const asked = choices.find(({ subject }) => about === ('app' in subject ? subject.app : subject.framework))
  return asked ?? choices.find(({ subject }) => explain(moment, subject).waiting) ?? choices[0]
}

function Waiting({ about, kind }: { readonly about: string | null; readonly kind: 'app' | 'framework' }): ReactNode {
  const { t } = useWords(WHY_TEXTS)
  const moment = useAskedMoment()
  const choices = choicesOf(moment, kind)
  const [chosen, setChosen] = useState<string | null>(null)
  const names = choices.map(({ subject }) => nameOf(subject))
  const choice = chosen === null ? firstChoice(moment, choices, about) : choices[names.indexOf(chosen)]
  if (!choice) return <p>{t('nobodyWaits')}</p>
  return (
    <>
      {choices.length > 1 ? (
        <SelectField
          label={t(`subject.${kind}`)}
          hidesLabel
          className={styles.subject}
          value={nameOf(choice.subject)}
          options={names}
          onChange={setChosen}
        />
      ) : null}
      <SubjectDetails choice={choice} moment={moment} />
    </>
  )
}

const SUBJECTS = ['app', 'framework', 'offer'] as const
type Kind = (typeof SUBJECTS)[number]

/** Initial tab: the offer if one is selected, else apps if there are any. */
function firstKind({ selection, cursor }: Session, trace: TraceStore): Kind {
  const chosen = selection?.kind === 'record' ? trace.body(selection.ordinal) : null
  const isOffer = typeof chosen === 'object' && chosen !== null && ('offers' in chosen || 'offerIds' in chosen)
  if (isOffer) return 'offer'
  return existingApps(trace, cursor.ordinal).length === 0 ? 'framework' : 'app'
}

/** `about`: the id of an app or of a framework. */
export function Why({ about }: { readonly about: string | null }): ReactNode {
  const { store } = useApp()
  const { t } = useWords(WHY_TEXTS)
  const session = store.getState()
  const { trace, scenario } = currentBranch(session)
  const isFramework = scenario.frameworks.some(({ id }) => id === about)
  const [kind, setKind] = useState<Kind>(() =>
    isFramework ? 'framework' : about === null ? firstKind(session, trace) : 'app',
  )
  return (
    <DialogFrame title={t('why.title')} size="wide">
      <div className={styles.subject}>
        <Segmented
          label={t('subject')}
          value={kind}
          options={SUBJECTS}
          nameOf={(value) => t(`subject.${value}`)}
          onChange={setKind}
        />
      </div>
      {kind === 'offer' ? <OfferWhy /> : <Waiting key={kind} about={about} kind={kind} />}
    </DialogFrame>
  )
}
