/** State of the short form for a new Marathon app: its fields and errors, how many instances would fit, submitting. */
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import type { Words } from '#content/locales/words.ts'
import { existingApps } from '#derive/cluster/apps.ts'
import { agentsStartedBy } from '#derive/why/agentSnapshots.ts'
import { closeDialog, openDialog } from '#store/session/openPanels.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch, type Session, playbackMoment } from '#store/session/session.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { useFieldsDraft } from '../../../widgets/useDraft.ts'
import { type Example, exampleAppDocument } from './examples.ts'
import { emptyMarathonView, type PredictedResponse, predictResponse } from './predictResponse.ts'
import { useForecast } from './Capacity.tsx'
import {
  AMOUNTS,
  parseAmountField,
  appFromShortForm,
  DEFAULT_SHORT_FIELDS,
  proposedName,
  type ShortFields,
  shortFieldsOf,
  unusedName,
} from './shortForm.ts'
import { spreadChoices, spreadOf } from './spread.ts'

/** Virtual ms within which a submitted app has reached Marathon. */
const MAX_IN_FLIGHT_MS = 1000

/** Ids of the apps at the playback cursor, and of submitted apps that have yet to reach Marathon. */
function takenNames(session: Session, { countsLater = true } = {}): ReadonlySet<string> {
  const { document } = currentBranch(session)
  const { trace, ordinal, at } = playbackMoment(session)
  const inFlight = (document.actions ?? []).flatMap((action) =>
    action.do === 'submitApp' && countsLater && (action.atMs ?? 0) > at - MAX_IN_FLIGHT_MS
      ? [String(action.app['id'])]
      : [],
  )
  return new Set([...existingApps(trace, ordinal).map(({ point: snapshot }) => snapshot.id), ...inFlight])
}

/** The first of these errors: an amount that is no number, a name that is taken, a refusal by Marathon. */
function firstError(words: Words, fields: ShortFields, taken: ReadonlySet<string>, response: PredictedResponse) {
  const { t } = words.with('newApp')
  const malformedField = AMOUNTS.find((field) => parseAmountField(field, fields[field]) === null)
  if (malformedField) return { field: malformedField, text: t(`error.${malformedField}`) }
  const name = String(appFromShortForm(fields, fields.name)['id'])
  if (taken.has(name)) return { field: 'name', text: t('error.taken', { name }) }
  if (response.app) return null // Marathon accepts the app.
  const refusedField = AMOUNTS.find((field) => response.errors.has(field))
  // If Marathon refuses no amount, only the name is left to blame.
  if (!refusedField) return { field: 'name', text: t('error.name') }
  const refusal = explainErrorKeys(words, response.errorTexts.join(words.gap))
  return { field: refusedField, text: refusedField === 'cpus' ? t('error.noCpus') : t('error.refused', { refusal }) }
}

/** The draft that `openFullDialog` last gave the full dialog. Any other draft has the user's edits. */
let lastPrefill: string | undefined

export type NewAppForm = ReturnType<typeof useNewApp>

export function useNewApp() {
  const page = useApp()
  const words = useWords('newApp')
  const edited = useEditedAction()
  const earlier = edited?.draft.do === 'submitApp' ? edited.draft : null
  const { fields: typed, change } = useFieldsDraft(
    earlier ? null : 'newApp',
    () => (earlier && shortFieldsOf(earlier.app)) ?? DEFAULT_SHORT_FIELDS,
  )
  const scenario = useBranch((branch) => branch.scenario)
  const framework = earlier?.framework ?? frameworksOf(scenario, 'marathon')[0] ?? ''
  // Needs no subscription to the store, as `useForecast` below rerenders the form when the cursor moves.
  const taken = takenNames(edited?.session ?? sessionForAction(page), { countsLater: !edited })
  const started = agentsStartedBy(playbackMoment(edited?.session ?? sessionForAction(page)))
  const agents = started.length > 0 ? started : scenario.agents
  const spreads = new Map(spreadChoices(agents))
  // An edit of another field keeps the app's constraint as it is.
  const earlierSpread = spreadOf(earlier?.app['constraints'])
  if (earlierSpread) spreads.set(earlierSpread.field, earlierSpread.valueCount)
  const spread = spreads.has(typed.spread) ? typed.spread : ''
  // Until the user types a name (`isNamed`), the form proposes an unused one.
  const fields = { ...typed, spread, name: typed.isNamed ? typed.name : proposedName(taken) }
  const definition = {
    ...appFromShortForm(fields, fields.name, spreads.get(spread)),
    ...(earlier && { cmd: earlier.app['cmd'] }),
  }
  const json = JSON.stringify(definition, null, 2)
  // Validates against a Marathon without apps, because `firstError` checks for a taken name itself.
  const response = predictResponse(json, emptyMarathonView(page.store.getState(), framework), /* oldId */ null)
  const error = firstError(words, fields, taken, response)
  const send = (app: Readonly<Record<string, unknown>>): boolean => {
    if (!performUserAction(page, words, { do: 'submitApp', framework, app })) return false
    closeDialog(page.panels)
    return true
  }
  return {
    fields,
    agents,
    spreadFields: [...spreads.keys()],
    change,
    error,
    framework,
    forecast: useForecast(error ? null : response.app, framework),
    submit: () => {
      if (earlier) return edited?.saveChecked({ ...earlier, app: definition })
      const wasSent = !error && send(definition)
      if (wasSent) change({ name: '', isNamed: false })
    },
    submitExample: (example: Example) => {
      const app = exampleAppDocument(example, scenario)
      send({ ...app, id: unusedName(app.id, takenNames(page.store.getState())) })
    },
    /** Opens the full dialog with the form's values, unless it has a draft that the user has edited there. */
    openFullDialog: () => {
      if (earlier) return edited?.showAllFields({ ...earlier, app: definition })
      const draft = page.store.getState().drafts['submit']
      if (draft === undefined || draft === lastPrefill) {
        lastPrefill = json
        page.intents.setDraft('submit', json)
      }
      openDialog(page.panels, 'submit')
    },
  }
}
