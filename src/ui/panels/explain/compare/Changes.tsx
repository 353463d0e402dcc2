/** What the current branch changes in an earlier version, with the results of both: for a reply, or a reader's experiment. */
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { simulateComparedBranch } from '#store/compare/comparedRun.ts'
import { olderBranchOf } from '#store/compare/without.ts'
import { findBranchByDocument } from '#store/links/opening.ts'
import type { Both } from '#views/compare/chapters.ts'
import { compareResults } from '#views/compare/incidents.ts'
import { DEFAULT_VIEW } from '#facts/settings/view.ts'
import { type ReactNode, useEffect, useMemo } from 'react'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { Unbroken } from '../../../widgets/Unbroken.tsx'
import styles from './changes.module.css'
import { compareWords } from './compareWords.ts'
import { changeLines } from './editText.ts'
import { effectSentences } from './sentences.ts'
import { useComparedRuns } from './useComparison.ts'

function ChangeList({ left, right }: Both<string>): ReactNode {
  const app = useApp()
  const shared = useWords()
  const ids = useMemo(() => ({ left, right }), [left, right])
  useEffect(() => simulateComparedBranch(app, right), [app, right])
  const { runs, untilMs } = useComparedRuns(ids)
  const words = useMemo(() => {
    const { t } = shared.with('compare')
    return compareWords(shared.with('compare'), { left: t('afterChange'), right: t('beforeChange') })
  }, [shared])
  const lines = useMemo(() => changeLines(words, runs), [words, runs])
  const effects = useMemo(
    () => (untilMs === null ? null : effectSentences(words, compareResults(runs, DEFAULT_VIEW, shared).outcomes)),
    [words, shared, runs, untilMs],
  )
  return (
    <div className={styles.changes} data-changes aria-busy={effects === null}>
      <ul>
        {lines.map((line, index) => (
          <li key={index}>
            <Unbroken text={line} />
          </li>
        ))}
      </ul>
      <output>
        <Unbroken text={effects?.join(words.gap) ?? words.t('working')} />
      </output>
    </div>
  )
}

export interface ChangesProps {
  readonly before: ScenarioDocument
}

/** The earlier version becomes a branch if it is none yet, so the lab can compare the two side by side. */
export function Changes({ before }: ChangesProps): ReactNode {
  const app = useApp()
  const { t } = useWords('editing')
  const current = useSession((session) => session.current)
  const earlier = useSession((session) => findBranchByDocument(session, before))
  const name = t('before')
  useEffect(() => {
    if (earlier === null) olderBranchOf(app, before, name)
  }, [app, before, earlier, name])
  if (earlier === null || earlier === current) return null
  return <ChangeList key={`${current} ${earlier}`} left={current} right={earlier} />
}

export function ReplyChanges({ before }: ChangesProps): ReactNode {
  const { t } = useWords('changes')
  return (
    <section className={styles.reply} aria-label={t('reply.title')} data-reply>
      <strong>{t('reply.title')}</strong>
      <Changes before={before} />
    </section>
  )
}
