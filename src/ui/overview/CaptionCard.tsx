/** The sentence below the diagram: what the current row means, or the outcome with its cause and tested fixes. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import type { Subject } from '#model/questions.ts'
import { openDialog } from '#store/session/openPanels.ts'
import type { ReactNode } from 'react'
import { Button } from '../widgets/Button.tsx'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { lazily } from '../widgets/lazily.tsx'
import styles from './caption.module.css'
import { WithTerms } from './Term.tsx'
import type { CaptionState } from './useOverview.ts'

const Fixes = lazily(async () => (await import('../panels/explain/why/Fixes.tsx')).Fixes)
const NextMoves = lazily(async () => (await import('./NextMoves.tsx')).NextMoves)

/** The app or framework whose trouble a chapter tells; null if there is nothing to fix. */
function troubleOf({ outcome, owner }: Chapter): Subject | null {
  if (!owner || (outcome !== 'waiting' && outcome !== 'failing')) return null
  return owner.app === null ? { framework: owner.framework } : { app: owner.app }
}

/** Fixes are searched only while the run is paused: each is tested by a run of its own. */
function Remedies({ subject }: { readonly subject: Subject }): ReactNode {
  const { panels } = useApp()
  const say = useWords(OVERVIEW_TEXTS).t
  const cursor = useSession((session) => session.cursor)
  const document = useBranch((branch) => branch.document)
  const name = 'app' in subject ? subject.app : subject.framework
  return (
    <div className={styles.remedies} data-controls>
      <Fixes subject={subject} cursor={cursor} document={document} />
      <Button variant="bare" className={styles.evidence} onClick={() => openDialog(panels, 'why', name)}>
        {say('evidence')}
      </Button>
    </div>
  )
}

interface CaptionProps extends Pick<CaptionState, 'open' | 'pause'> {
  /** Name of the branch, where two captions stand side by side. */
  readonly branch?: string | undefined
  /** Whether the cursor rests, and the user may change the run. */
  readonly offersFixes: boolean
}

export function CaptionCard({ open, pause, branch, offersFixes }: CaptionProps): ReactNode {
  const { gap } = useWords()
  const say = useWords(OVERVIEW_TEXTS).t
  const { headline, sentences } = open?.caption ?? { headline: say('before'), sentences: [say('before.how')] }
  const subject = open && open.current === null && offersFixes ? troubleOf(open.chapter) : null
  const hasActions = useBranch(({ scenario }) => scenario.actions.some((action) => action.do !== 'submitApp'))
  const isTrouble = open ? (open.current ?? open.chapter).isTrouble : false
  const label = branch === undefined ? say('caption') : `${say('caption')} (${branch})`
  return (
    <section className={styles.card} aria-label={label} data-trouble={isTrouble || undefined}>
      <div aria-live="polite" aria-atomic="true">
        <h2>{headline}</h2>
        <p>
          <WithTerms text={sentences.join(gap)} />
        </p>
        {pause === null ? null : <p className={styles.pause}>{say(`paused.${pause}`)}</p>}
      </div>
      {offersFixes && hasActions ? <NextMoves /> : null}
      {subject ? <Remedies subject={subject} /> : null}
    </section>
  )
}
