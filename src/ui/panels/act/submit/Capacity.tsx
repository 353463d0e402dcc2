/** Forecasts how many instances of an unsubmitted app would fit. If not all, says why and offers to add an agent. */
import { type AgentSnapshot, agentsStartedBy, siteOf } from '#facts/why/agentSnapshots.ts'
import { type Forecast, forecast, forecastCandidates } from '#facts/why/forecast.ts'
import type { App } from '#model/marathon/shape.ts'
import { appJson } from '#model/marathon/write.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { withTwoRacks } from '#model/scenario/racks.ts'
import { currentBranch, runAt } from '#store/session/session.ts'
import { type ReactNode, useMemo } from 'react'
import { performUserAction } from '../../../acting/perform.ts'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { useActionCursor } from '../../../widgets/moment.ts'
import { fixText, whyText } from '../../explain/why/displayText.ts'
import styles from './submit.module.css'

/** The agents as they will be in two racks. */
function inTwoRacks(candidates: readonly AgentSnapshot[], document: ScenarioDocument, at: number) {
  const parsed = parseScenario(withTwoRacks(document))
  if (!parsed.ok) return candidates
  const sites = new Map(agentsStartedBy({ scenario: parsed.value, at }).map((spec) => [spec.id, siteOf(spec)]))
  return candidates.map((one) => ({ ...one, site: sites.get(one.agent) ?? one.site }))
}

/** Forecast for an app at the cursor; null if Marathon refuses it anyway. `addsRacks`: its submission adds racks. */
export function useForecast(app: App | null, framework: string, addsRacks: boolean): Forecast | null {
  const { store } = useApp()
  const shownCursor = useActionCursor()
  const cursor = useEditedAction()?.session.cursor ?? shownCursor
  const revision = useBranch((branch) => branch.revision) // The trace grows in place; this changes when it does.
  const clusterAtCursor = useMemo(() => {
    const { document } = currentBranch(store.getState())
    const moment = runAt(store.getState(), cursor)
    const candidates = forecastCandidates(moment, framework)
    return {
      moment,
      document,
      candidates: addsRacks ? inTwoRacks(candidates, document, moment.at) : candidates,
      revision,
    }
  }, [store, cursor, revision, framework, addsRacks])
  return useMemo(() => {
    if (app === null) return null
    const request = { framework, app: appJson(app), candidates: clusterAtCursor.candidates }
    const result = forecast(clusterAtCursor.moment, request, clusterAtCursor.document)
    // These two are worked out from the scenario, which has no racks yet.
    return result && addsRacks ? { ...result, causeOfRest: result.cause, newAgent: null } : result
  }, [app, framework, clusterAtCursor, addsRacks])
}

/** Note that the app would wait, with the reason and a solution. */
export function NoCapacity({ prediction, framework }: { prediction: Forecast; framework: string }): ReactNode {
  const page = useApp()
  const words = useWords('why')
  const { fit, fitAtBest, wanted, cause: whyNothingFits, causeOfRest: unplacedReason, newAgent } = prediction
  const isEditing = useEditedAction() !== null // An agent that is added now would come too late.
  const why = unplacedReason ? whyText(words, unplacedReason.why, unplacedReason.facts, framework) : ''
  // With constraints, the number that fits can depend on the order of the offers; then a range is shown.
  const partialFitSentences = [
    words.t(fitAtBest > fit ? 'forecast.between' : 'forecast.part', { fit, most: fitAtBest, wanted }),
    ...(unplacedReason ? [words.t('forecast.rest', { why })] : []),
  ]
  return (
    <div className={styles.room} aria-live="polite">
      <p>
        <Icon name="warning" />
        {whyNothingFits ? words.t('forecast.waits', { why }) : partialFitSentences.join(words.gap)}
      </p>
      {newAgent && !isEditing && (
        <Button
          onClick={() =>
            void newAgent.agents.every((agent) => performUserAction(page, words, { do: 'addAgent', agent }))
          }
        >
          {fixText(words, newAgent)}
        </Button>
      )}
    </div>
  )
}
