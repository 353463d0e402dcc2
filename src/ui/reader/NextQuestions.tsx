/** The lab's suggestions for a result in one list: first what avoids the trouble, then What if, then the others. */
import { situationOfFault } from '#features/whatIf/narration/suggestion.ts'
import { useSuggestedSetting } from '#features/whatIf/ui/SuggestedSetting.tsx'
import { describedApp, suggestionsAt } from '#narration/suggestions/experiments.ts'
import { openWhatIf } from '#store/session/openWhatIf.ts'
import type { ReactNode } from 'react'
import { type ExperimentEntry, experimentEntries } from '../acting/experimentMenu.ts'
import { useTestedExperiments } from '../caption/ResultWhatIf.tsx'
import { type Choice, ChoiceList } from '../widgets/ChoiceList.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import type { ResultProps } from './Sections.tsx'

const avoidsTrouble = ({ experiment }: ExperimentEntry): boolean => experiment !== undefined && 'replay' in experiment

function useWhatIfChoices({ now, result }: ResultProps): readonly Choice[] {
  const app = useApp()
  const { t } = useWords('whatIf')
  const suggested = useSuggestedSetting(now, result)
  const hasLostHost = result.period.actions.some(({ action }) => situationOfFault(now, action) === 'silentHost')
  const suggestions = suggested ? [suggested] : []
  if (hasLostHost && suggested?.setting !== 'missedPings') suggestions.push({ setting: 'missedPings' })
  return suggestions.map(({ setting, subject }) => ({
    label: t('question', { ask: t(`ask.${setting}`) }),
    run: () => openWhatIf(app, setting, subject),
  }))
}

/** `below` appears together with the list, which would otherwise push it down. */
export function NextQuestions({ now, result, below }: ResultProps & { readonly below: ReactNode }): ReactNode {
  const app = useApp()
  const words = useWords('reader')
  const described = { chapter: result.chapter, result }
  const tested = useTestedExperiments(now, describedApp(now, described), false)
  const whatIfs = useWhatIfChoices({ now, result })
  // The first entry is still being tested, and would push the others down.
  if (tested === null) return null
  const { experiments, mayCompare = false } = suggestionsAt(now, described, false, tested)
  const entries = experimentEntries(app, words, now, experiments, { mayCompare, result })
  const choices = [...entries.filter(avoidsTrouble), ...whatIfs, ...entries.filter((entry) => !avoidsTrouble(entry))]
  if (choices.length === 0) return below
  return (
    <>
      <section data-next-questions>
        <h2>{words.t('next')}</h2>
        <ChoiceList choices={choices} />
      </section>
      {below}
    </>
  )
}
