/**
 * The buttons under the caption, the text that explains a chapter (an episode of the run, such as a deployment):
 * - An experiment is a suggested next action, such as "crash an agent".
 * - A repair is an experiment that undoes a fault, such as "restart the agent".
 * - A fix is an edit of the scenario, tested by simulation, that lets a waiting app or job (`subject`) launch.
 */
import { asObject, sameJson } from '#base/json.ts'
import { CAPTION_TEXTS } from '#content/locales/features/caption.ts'
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import { latestRoleChange } from '#derive/drf/change.ts'
import { type Experiment, experimentsAt, subjectToFix } from '#derive/experiments.ts'
import type { Chapter } from '#derive/overview/chapter.ts'
import type { UntimedAction } from '#derive/repairs.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Fix } from '#model/fixes.ts'
import type { Subject } from '#model/explanation.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useRef } from 'react'
import { experimentEntries } from '../acting/experimentMenu.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useBranch, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { useRefocusOnRemoval } from '../widgets/focus.ts'
import { lazily } from '../widgets/lazily.tsx'
import { useScreenSize } from '../widgets/media.ts'
import { useShownMoment } from '../widgets/moment.ts'
import styles from './caption.module.css'

const OrderChange = lazily(async () => (await import('../panels/inspect/drf/OrderChange.tsx')).OrderChange)
const Fixes = lazily(async () => (await import('../panels/explain/why/Fixes.tsx')).Fixes)

const isRepeatedClick = ({ detail: clickCount }: { readonly detail: number }): boolean => clickCount > 1

/** Whether a fix only adds the action of a repair. Arrays, such as the two ends of a link, match in any order. */
function duplicatesRepair({ change }: Fix, repair: UntimedAction): boolean {
  const [edit] = change
  const action = change.length === 1 && edit && 'value' in edit ? asObject(edit.value) : undefined
  const sorted = (value: unknown): unknown => (Array.isArray(value) ? value.toSorted() : value)
  return !!action && Object.entries(repair).every(([key, value]) => sameJson(sorted(action[key]), sorted(value)))
}

/** Lists the fixes for `subject`, except those that a repair button already offers. */
function TestedFixes({ subject, repairs }: { readonly subject: Subject; readonly repairs: readonly UntimedAction[] }) {
  const { panels } = useApp()
  const { t } = useWords(OVERVIEW_TEXTS)
  const cursor = useSession((session) => session.cursor)
  const document = useBranch((branch) => branch.document)
  const name = 'app' in subject ? subject.app : subject.framework
  const hasRepairButton = (fix: Fix): boolean => repairs.some((repair) => duplicatesRepair(fix, repair))
  return (
    <div className={styles.fixes}>
      <Fixes subject={subject} cursor={cursor} document={document} isOffered={hasRepairButton} />
      <Button variant="link" onClick={() => openDialog(panels, 'why', name)}>
        {t('evidence')}
      </Button>
    </div>
  )
}

/** All repairs, then the other experiments that fit beside the fixes for `subject`. */
function experimentsToShow(experiments: readonly Experiment[], subject: Subject | null): readonly Experiment[] {
  const repairs = experiments.filter(({ kind }) => kind === 'repair')
  const others = experiments.filter(({ kind }) => kind !== 'repair')
  if (subject === null) return [...repairs, ...others]
  // A waiting app with nothing to repair gets only fixes. A batch job keeps an experiment, since waiting is normal.
  if ('app' in subject && repairs.length === 0) return []
  // Fixes and more than one experiment would push the apps out of sight.
  return [...repairs, ...others.slice(0, 1)]
}

/** Smaller screens have no panel for the DRF order, so its last change is shown here unless the bottom sheet has it. */
function useShowsDrfOrder(moment: TraceMoment): boolean {
  const isInSheet = useOpenPanels(({ sheet }) => sheet.tab === 'cluster' && sheet.size !== 'closed')
  return useScreenSize() !== 'desktop' && !isInSheet && latestRoleChange(moment) !== null
}

interface ExperimentsProps {
  readonly chapter: Chapter
  /** Whether the caption explains one row instead of the whole chapter. */
  readonly isAtRow: boolean
}

export function Experiments({ chapter, isAtRow }: ExperimentsProps): ReactNode {
  const app = useApp()
  const words = useWords(CAPTION_TEXTS)
  const moment = useShownMoment()
  const controls = useRef<HTMLDivElement>(null)
  // A click starts playback, which unmounts these buttons; the focus must not be lost with them.
  useRefocusOnRemoval(controls)
  const showsDrfOrder = useShowsDrfOrder(moment)
  // While the user steps through the diagram's rows of an unfinished chapter, we offer only repairs.
  const isMidChapter = isAtRow && chapter.outcome === null
  const subject = isAtRow ? null : subjectToFix(moment, chapter)
  const experiments = experimentsAt(moment)
  const repairs = experiments.filter((experiment) => experiment.kind === 'repair')
  const shown = isMidChapter ? repairs : experimentsToShow(experiments, subject)
  const entries = experimentEntries(app, words, moment, shown, { mayCompare: !isMidChapter && !subject })
  return (
    <div ref={controls} className={styles.controls} data-controls>
      {showsDrfOrder ? <OrderChange moment={moment} /> : null}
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
      {subject ? <TestedFixes subject={subject} repairs={repairs.map(({ action }) => action)} /> : null}
    </div>
  )
}
