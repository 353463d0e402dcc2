/**
 * Describes the effects of the last fault, with a button for the next action within the text; shows the step's text if
 * there is no fault to describe.
 */
import { AFTER_TEXTS } from '#content/locales/features/aftermath.ts'
import { actedMoment, type Aftermath as AftermathData, aftermathAt } from '#derive/narration/aftermath.ts'
import type { ActionDraft } from '#store/session/possible.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { perform } from '../../../acting/perform.ts'
import { useApp, useBranch, useSession, useWords } from '../../../widgets/context.ts'
import { useMoment } from '../../../widgets/moment.ts'
import textStyles from '../../learn/lessons/narrationText.module.css'
import { aftermathText } from './aftermathText.ts'
import styles from './narration.module.css'
import type { NarrationProps } from './Narration.tsx'

/** Computed again when the trace grows, as later timers may have been added. */
function useAftermath(step: number): AftermathData | null {
  const { store } = useApp()
  const { ordinal, at } = useMoment('atOnce')
  useBranch((branch) => branch.revision)
  const { trace, scenario } = currentBranch(store.getState())
  return aftermathAt({ trace, scenario, ...actedMoment(trace, Math.min(ordinal, trace.count - 1), at) }, step)
}

/** A text in which the part in square brackets is a button. */
function WithButton({ text, onClick }: { readonly text: string; readonly onClick: () => void }): ReactNode {
  const [before, name, after] = text.split(/[[\]]/)
  return (
    <>
      {before}
      <button type="button" className={styles.next} onClick={onClick}>
        {name}
      </button>
      {after}
    </>
  )
}

export function Aftermath({
  narrated: { sent },
  short = false,
  step,
}: NarrationProps & { readonly step: ReactNode }): ReactNode {
  const app = useApp()
  const words = useWords()
  const isOnlyAgent = useBranch(({ scenario }) => scenario.agents.length === 1)
  const isPlaying = useSession((session) => session.playing)
  const aftermath = useAftermath(sent)
  if (!aftermath) return step
  const { head, facts, next, still } = aftermathText(words, AFTER_TEXTS[words.lang], aftermath, isOnlyAgent)
  const goOn = (): void => {
    // Moves to the fault first if the cursor is before it.
    if (aftermath.ordinal > app.store.getState().cursor.ordinal) app.playback.land(aftermath.ordinal)
    if (!aftermath.next || perform(app, words, aftermath.next as ActionDraft)) app.intents.setPlaying(true)
  }
  // While the master is down, the text of a step would be wrong.
  const isNewest = sent < aftermath.ordinal || aftermath.fault === 'crashMaster'
  const button = isPlaying && !aftermath.next ? null : <WithButton text={next} onClick={goOn} />
  if (!isNewest)
    return (
      <>
        {step}
        <p className={styles.still}>
          {still} {button}
        </p>
      </>
    )
  return (
    <div data-short={short || undefined}>
      <h3 className={textStyles.headline}>{head}</h3>
      <p className={textStyles.text}>
        {facts.map((fact) => `${fact}${words.gap}`).join('')}
        {button}
      </p>
    </div>
  )
}
