/** State of the short form for a new Marathon app: its fields and errors, how many instances would fit, submitting. */
import { unique } from '#base/collections.ts'
import { explainErrorKeys } from '#content/locales/jsonErrorText.ts'
import type { Words } from '#content/locales/words.ts'
import { parseAmountField } from '#model/amountText.ts'
import { RACK, withTwoRacks } from '#model/scenario/racks.ts'
import { closeDialog, openDialog } from '#store/session/openPanels.ts'
import { frameworksOf } from '#store/session/scenarioFacts.ts'
import type { Session } from '#store/session/session.ts'
import { sessionForAction } from '#store/playback/selectedRow.ts'
import { performUserAction } from '../../../acting/perform.ts'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { useFieldsDraft } from '../../../widgets/useDraft.ts'
import { agentsAtCursor, canAddRacks } from './addedRacks.ts'
import type { AppJson } from './appForm.ts'
import { takenNames } from './takenNames.ts'
import { type AppExample, applyExample, exampleFields, exampleOfFields } from './examples.ts'
import { clearSubmittedDrafts, NEW_APP_DRAFTS, prefillFullDialog } from './newAppDrafts.ts'
import { emptyMarathonView, type PredictedResponse, predictResponse } from './predictResponse.ts'
import { useForecast } from './Capacity.tsx'
import { AMOUNTS, appFromShortForm, proposedName, type ShortFields, shortFieldsOf } from './shortForm.ts'
import { ONE_PER_HOST, spreadChoices, spreadOf } from './spread.ts'

/** The first of these errors: an amount that is no number, a name that is taken, a refusal by Marathon. */
function firstError(words: Words, fields: ShortFields, taken: ReadonlySet<string>, response: PredictedResponse) {
  const { t } = words.with('newApp')
  const malformedField = AMOUNTS.find((field) => parseAmountField(field, fields[field]) === null)
  if (malformedField) return { field: malformedField, text: t(`error.${malformedField}`) }
  const name = appFromShortForm(fields).id
  if (taken.has(name)) return { field: 'name', text: t('error.taken', { name }) }
  if (response.app) return null // Marathon accepts the app.
  const refusedField = AMOUNTS.find((field) => response.errors.has(field))
  // If Marathon refuses no amount, only the name is left to blame.
  if (!refusedField) return { field: 'name', text: t('error.name') }
  const refusal = explainErrorKeys(words, response.errorTexts.join(words.gap))
  return { field: refusedField, text: refusedField === 'cpus' ? t('error.noCpus') : t('error.refused', { refusal }) }
}

/** The choices of the Balance list, and the chosen one. `earlier`: the app being edited, if any. */
function balanceOf(session: Session, chosen: string, earlier: AppJson | undefined) {
  const agents = agentsAtCursor(session)
  const valueCounts = new Map([[ONE_PER_HOST, 1], ...spreadChoices(agents)])
  // An edit of another field keeps the app's constraint as it is.
  const earlierSpread = spreadOf(earlier?.['constraints'])
  if (earlierSpread) valueCounts.set(earlierSpread.field, earlierSpread.valueCount)
  const offersRacks = !earlier && canAddRacks(session)
  const addsRacks = offersRacks && chosen === RACK
  return {
    agentCount: agents.length,
    spreadFields: [...valueCounts.keys()],
    offersRacks,
    addsRacks,
    spread: addsRacks || valueCounts.has(chosen) ? chosen : '',
    valueCount: addsRacks ? 2 : valueCounts.get(chosen),
  }
}

export type NewAppForm = ReturnType<typeof useNewApp>

export function useNewApp() {
  const page = useApp()
  const words = useWords('newApp')
  const edited = useEditedAction()
  const earlier = edited?.draft.do === 'submitApp' ? edited.draft : null
  const scenario = useBranch((branch) => branch.scenario)
  // `touched` names the fields that the user has set, separated by spaces.
  const { fields: typed, change } = useFieldsDraft(earlier ? null : NEW_APP_DRAFTS.short, () => ({
    ...((earlier && shortFieldsOf(earlier.app)) ?? exampleFields('plain', scenario)),
    touched: '',
  }))
  const touched = typed.touched.split(' ')
  const framework = earlier?.framework ?? frameworksOf(scenario, 'marathon')[0] ?? ''
  // Needs no subscription to the store, as `useForecast` below rerenders the form when the cursor moves.
  const session = edited?.session ?? sessionForAction(page)
  const taken = takenNames(session, { countsLater: !edited, framework })
  const { spread, valueCount, ...balance } = balanceOf(session, typed.spread, earlier?.app)
  const fields = { ...typed, spread, name: typed.isNamed ? typed.name : proposedName(taken, typed.name) }
  const app = appFromShortForm(fields, valueCount)
  // Validates against a Marathon without apps, because `firstError` checks for a taken name itself.
  const response = predictResponse(JSON.stringify(app), emptyMarathonView(session, framework), /* oldId */ null)
  const error = firstError(words, fields, taken, response)
  return {
    ...balance,
    fields,
    change: (part: Partial<ShortFields>) =>
      change({ ...part, touched: unique([...touched, ...Object.keys(part)]).join(' ') }),
    error,
    framework,
    forecast: useForecast(error ? null : response.app, framework, balance.addsRacks),
    example: exampleOfFields(fields, scenario, touched),
    chooseExample: (example: AppExample) => {
      const applied = applyExample(example, scenario, typed, touched)
      change({ ...applied.fields, touched: applied.kept.join(' ') })
    },
    submit: () => {
      if (earlier) return void edited?.save({ ...earlier, app })
      const prepare = balance.addsRacks ? withTwoRacks : undefined
      if (!performUserAction(page, words, { do: 'submitApp', framework, app }, { prepare })) return
      closeDialog(page.panels)
      clearSubmittedDrafts(page, 'short')
    },
    openFullDialog: () => {
      if (earlier) return edited?.showAllFields({ ...earlier, app })
      prefillFullDialog(page, app)
      openDialog(page.panels, 'submit')
    },
  }
}
