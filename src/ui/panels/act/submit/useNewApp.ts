/** State of the short form for a new Marathon app: its fields and errors, how many instances would fit, submitting. */
import { NEW_APP_TEXTS } from '#content/locales/features/newApp.ts'
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import { existingApps } from '#derive/cluster/apps.ts'
import { closeDialog, openDialog } from '#store/session/openPanels.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import { currentBranch, type Session, shownMoment } from '#store/session/session.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { useFieldsDraft } from '../../../widgets/useDraft.ts'
import { type Example, exampleAppDocument } from './examples.ts'
import { emptyMarathonView, predictResponse } from './predictResponse.ts'
import { useForecast } from './Capacity.tsx'
import {
  type Amount,
  AMOUNTS,
  parseAmountField,
  appFromShortForm,
  DEFAULT_SHORT_FIELDS,
  proposedName,
  unusedName,
} from './shortForm.ts'

/** Virtual ms within which a submitted app has reached Marathon. */
const ON_ITS_WAY_MS = 1000

/** Ids of the apps at the cursor, and of those that are on their way to Marathon. */
function takenNames(session: Session): ReadonlySet<string> {
  const { document } = currentBranch(session)
  const { trace, ordinal, at } = shownMoment(session)
  const coming = (document.actions ?? []).flatMap((action) =>
    action.do === 'submitApp' && (action.atMs ?? 0) > at - ON_ITS_WAY_MS ? [String(action.app['id'])] : [],
  )
  return new Set([...existingApps(trace, ordinal).map(({ point }) => point.id), ...coming])
}

/** The text that `showMore` last passed to the full dialog. */
let passedJson: string | undefined

export type NewAppForm = ReturnType<typeof useNewApp>

export function useNewApp() {
  const page = useApp()
  const words = useWords(NEW_APP_TEXTS)
  const { fields: typed, change } = useFieldsDraft('newApp', () => DEFAULT_SHORT_FIELDS)
  const scenario = useBranch((branch) => branch.scenario)
  const framework = frameworksOf(scenario, 'marathon')[0] ?? ''
  // `useForecast` renders the form again when the cursor moves.
  const taken = takenNames(page.store.getState())
  const fields = { ...typed, name: typed.isNamed ? typed.name : proposedName(taken) }
  const definition = appFromShortForm(fields, fields.name)
  const json = JSON.stringify(definition, null, 2)
  // Validates against a Marathon without apps, because `firstError` checks for a taken name itself.
  const response = predictResponse(json, emptyMarathonView(page.store.getState(), framework), /* update */ null)
  const firstError = (): { field: Amount | 'name'; text: string } | null => {
    const wrong = AMOUNTS.find((field) => parseAmountField(field, fields[field]) === null)
    if (wrong) return { field: wrong, text: words.t(`error.${wrong}`) }
    const name = String(definition['id'])
    if (taken.has(name)) return { field: 'name', text: words.t('error.taken', { name }) }
    const isAccepted = Boolean(response.app)
    if (isAccepted) return null
    const field = AMOUNTS.find((one) => response.errors.has(one))
    // If Marathon refuses no amount, only the name is left to blame.
    if (!field) return { field: 'name', text: words.t('error.name') }
    const refusal = explainErrorKeys(words, response.errorTexts.join(words.gap))
    return { field, text: field === 'cpus' ? words.t('error.noCpus') : words.t('error.refused', { refusal }) }
  }
  const error = firstError()
  const send = (app: Readonly<Record<string, unknown>>): boolean => {
    if (!performUserAction(page, words, { do: 'submitApp', framework, app })) return false
    closeDialog(page.panels)
    return true
  }
  return {
    fields,
    change,
    error,
    framework,
    forecast: useForecast(error ? null : response.app, framework),
    submit: () => {
      const wasSent = !error && send(definition)
      if (wasSent) change({ name: '', isNamed: false })
    },
    submitExample: (example: Example) => {
      const app = exampleAppDocument(example, scenario)
      send({ ...app, id: unusedName(app.id, takenNames(page.store.getState())) })
    },
    /** Opens the full dialog with the form's values, unless it has a draft that the user has edited there. */
    showMore: () => {
      const draft = page.store.getState().drafts['submit']
      if (draft === undefined || draft === passedJson) {
        passedJson = json
        page.intents.setDraft('submit', json)
      }
      openDialog(page.panels, 'submit')
    },
  }
}
