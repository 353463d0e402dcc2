/**
 * The “try next” buttons under the caption, the text that explains a chapter (an episode of the run, such as a
 * deployment). There are two lists:
 * - Experiments are suggested actions, such as “crash an agent”. Those that undo a fault are called repairs.
 * - Fixes are edits of the scenario that let a waiting app or framework launch. A worker finds them by simulation.
 */
import { asObject, sameJson } from '#base/json.ts'
import { type Experiment, suggestionsAt } from '#derive/experiments.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import type { UntimedAction } from '#derive/repairs.ts'
import type { Result } from '#derive/result/types.ts'
import type { Fix } from '#model/fixes.ts'
import type { Subject } from '#model/explanation.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useRef } from 'react'
import { experimentEntries } from '../acting/experimentMenu.ts'
import { useAnnounceCaptionSubject } from '../panels/explain/why/captionSubject.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useBranch, useSession, useWords } from '../widgets/context.ts'
import { useRefocusOnRemoval } from '../widgets/focus.ts'
import { lazily } from '../widgets/lazily.tsx'
import { useCursorMoment } from '../widgets/moment.ts'
import styles from './caption.module.css'
import { useTestedExperiments } from './ResultWhatIf.tsx'

const Fixes = lazily(async () => (await import('../panels/explain/why/Fixes.tsx')).Fixes)

const isRepeatedClick = ({ detail: clickCount }: { readonly detail: number }): boolean => clickCount > 1

/** Whether a fix, which is a JSON Patch of the scenario, does nothing but add the same action as a repair. */
function duplicatesRepair({ change: patch }: Fix, repair: UntimedAction): boolean {
  const [operation] = patch
  const addedAction = patch.length === 1 && operation && 'value' in operation && asObject(operation.value)
  if (!addedAction) return false
  // Arrays, such as the two ends of a link, match in any order.
  const sorted = (value: unknown): unknown => (Array.isArray(value) ? value.toSorted() : value)
  return Object.entries(repair).every(([key, value]) => sameJson(sorted(addedAction[key]), sorted(value)))
}

/** Lists the fixes for a waiting app or framework, except those that a repair button already offers. */
function TestedFixes({ subject, shown }: { readonly subject: Subject; readonly shown: readonly Experiment[] }) {
  const { panels } = useApp()
  const { t } = useWords('overview')
  const cursor = useSession((session) => session.cursor)
  const document = useBranch((branch) => branch.document)
  const name = 'app' in subject ? subject.app : subject.framework
  useAnnounceCaptionSubject(name)
  const hasRepairButton = (fix: Fix): boolean =>
    shown.some((experiment) => experiment.kind === 'repair' && duplicatesRepair(fix, experiment.action))
  return (
    <div className={styles.fixes}>
      <Fixes subject={subject} cursor={cursor} document={document} isShownElsewhere={hasRepairButton} />
      <Button variant="link" onClick={() => openDialog(panels, 'why', name)}>
        {t('evidence')}
      </Button>
    </div>
  )
}

interface ExperimentsProps {
  readonly chapter: Chapter
  readonly result: Result | null
  /** Whether the caption explains one row of the sequence diagram instead of the whole chapter. */
  readonly isAtRow: boolean
}

export function Experiments(props: ExperimentsProps): ReactNode {
  const app = useApp()
  const words = useWords('caption')
  const moment = useCursorMoment()
  const controls = useRef<HTMLDivElement>(null)
  // A click starts playback, which unmounts these buttons; the focus must not be lost with them.
  useRefocusOnRemoval(controls)
  const tested = useTestedExperiments(moment, props.isAtRow)
  const { experiments, fixesFor, mayCompare = false } = suggestionsAt(moment, props, props.isAtRow, tested)
  const entries = experimentEntries(app, words, moment, experiments, { mayCompare })
  return (
    <div ref={controls} className={styles.controls} data-controls>
      {entries.length === 0 ? null : (
        <fieldset className={styles.experiments}>
          <legend>{words.t('tryNext')}</legend>
          {entries.map(({ label, run }) => (
            <Button key={label} onClick={(event) => (isRepeatedClick(event) ? undefined : run?.())}>
              {label}
            </Button>
          ))}
        </fieldset>
      )}
      {fixesFor ? <TestedFixes subject={fixesFor} shown={experiments} /> : null}
    </div>
  )
}
