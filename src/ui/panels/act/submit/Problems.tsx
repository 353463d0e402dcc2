/** The problems of an app document in the submit dialog: errors by line with their corrections, and warnings. */
import { warningText } from '#content/locales/warningText.ts'
import type { Forecast } from '#facts/why/forecast.ts'
import { settingsToAccept } from '#model/import/neededSettings.ts'
import { isRepairable, validateAppsText, withoutWrongQuotes, type AppError } from '#model/import/validateApps.ts'
import { fillPlaceholders, findJsonDeviations, repairJson, placeholderNames } from '#model/import/jsonDeviations.ts'
import { withMarathonSettings } from '#model/scenario/edit.ts'
import { listDefinitions, submittedDefinitions } from '#model/import/members.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import {
  definitionWarnings,
  dependencyWarnings,
  enforceRoleFilter,
  forExistingApp,
  keyWarnings,
  knownIds,
} from '#model/warnings/definition.ts'
import { hostWarnings } from '#model/warnings/hosts.ts'
import { repeatedKeyWarnings } from '#model/warnings/repeatedKeys.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords, useBranch } from '../../../widgets/context.ts'
import { ErrorList, FieldRow, TextField } from '../../../widgets/Field.tsx'
import { Icon } from '../../../widgets/Icon.tsx'
import { NoCapacity } from './Capacity.tsx'
import styles from './submit.module.css'
import type { AppDraft } from './useAppDraft.ts'

const MAX_LISTED_ERRORS = 12

function ErrorLine({ error: { line, path, message, advice } }: { readonly error: AppError }): ReactNode {
  const { t } = useWords('import')
  const translateAnyKey = t as (key: string, params: object) => string
  return (
    <>
      {t('mend.line', { line })}: {path === '' ? '' : `${path}: `}
      {message}
      {advice ? <strong> {translateAnyKey(`advice.${advice.key}`, advice.params)}</strong> : null}
    </>
  )
}

/** Input fields for the placeholders, such as `${IMAGE}`, in a pasted template. */
function Placeholders({ text, setText }: { text: string; setText: (text: string) => void }): ReactNode {
  const { t } = useWords('import')
  const names = placeholderNames(findJsonDeviations(text))
  const [values, setValues] = useState<Readonly<Record<string, string>>>({})
  const filledIn = Object.fromEntries(names.flatMap((name) => (values[name] ? [[name, values[name]]] : [])))
  return (
    <FieldRow>
      {names.map((name) => (
        <TextField
          key={name}
          label={name}
          value={values[name] ?? ''}
          onChange={(value) => setValues({ ...values, [name]: value })}
        />
      ))}
      <Button disabled={Object.keys(filledIn).length === 0} onClick={() => setText(fillPlaceholders(text, filledIn))}>
        {t('mend.fill')}
      </Button>
    </FieldRow>
  )
}

/** The errors, with buttons that correct them. `listsErrors`: false if each field shows its own errors. */
export function Corrections({ draft, listsErrors }: { draft: AppDraft; listsErrors: boolean }): ReactNode {
  const { text, setText, framework, updatedId } = draft
  // It is no error that the app of an update exists.
  const cluster = { ...draft.cluster, apps: draft.cluster.apps.filter(({ id }) => id !== updatedId) }
  const { store, intents } = useApp()
  const words = useWords('import')
  const { doc } = draft.parsed
  const validated = validateAppsText(text, cluster)
  // The errors of the text as a whole, then those of each app in it.
  const errors = [validated, ...validated.apps].flatMap((part) => part.problems)
  if (errors.length === 0 || (updatedId !== null && draft.isAccepted)) return null
  // The Marathon settings under which the app would be accepted, if there are any.
  const acceptingSettings = doc === null ? null : settingsToAccept(doc, cluster)
  const isTemplate = errors.some(({ advice }) => advice?.key === 'placeholder')
  const applySettings = (): void => {
    if (acceptingSettings === null) return
    const document = withMarathonSettings(currentBranch(store.getState()).document, framework, acceptingSettings)
    intents.editFrom(document, /* atMs */ 0, branchNameFromFeatureText(words, 'import', 'mend.settings'))
  }
  const errorLines = errors.slice(0, MAX_LISTED_ERRORS).map((error, i) => <ErrorLine key={i} error={error} />)
  return (
    <div className={styles.corrections}>
      {listsErrors || doc === null ? <ErrorList errors={errorLines} /> : null}
      {isRepairable(text) ? <Button onClick={() => setText(repairJson(text))}>{words.t('mend.clean')}</Button> : null}
      {isTemplate ? (
        <Placeholders text={text} setText={(filled) => setText(withoutWrongQuotes(filled, cluster))} />
      ) : null}
      {acceptingSettings === null ? null : <Button onClick={applySettings}>{words.t('mend.settings')}</Button>}
    </div>
  )
}

/** Warns of settings that Marathon accepts but that are probably mistakes, and of Marathon bugs that affect the app. */
function useWarningTexts({ text: source, parsed, response, cluster, framework }: AppDraft): readonly string[] {
  const words = useWords('import')
  const scenario = useBranch((branch) => branch.scenario)
  const document = useBranch((branch) => branch.document)
  // `doc` is the app as typed; `app` is what Marathon would store.
  const [doc, app] = [parsed.doc, response.app]
  if (!doc || !app) return []
  const finalHostnames = hostnamesAt(scenario, /* atMs */ Infinity)
  const warnings = [
    ...repeatedKeyWarnings(source),
    ...definitionWarnings(doc, app).filter(enforceRoleFilter(submittedDefinitions(document, framework))),
    ...dependencyWarnings(listDefinitions(doc), knownIds([...cluster.apps, app])),
    ...hostWarnings(doc, finalHostnames),
    ...keyWarnings(doc, app.pod ? 'pod' : 'app'),
  ]
  const isUpdate = response.status === 200
  const texts = (isUpdate ? forExistingApp(warnings) : warnings).map(
    (warning) => `${warning.path || app.id}: ${warningText(words)(warning)}`,
  )
  return [...new Set(texts)]
}

/** Shows the first warning, and collapses the others. That the app would wait comes first. */
export function Warnings({ draft, forecast }: { draft: AppDraft; forecast: Forecast | null }): ReactNode {
  const { t } = useWords('submit')
  const wouldWait = forecast !== null && forecast.fit < forecast.wanted
  const lines = useWarningTexts(draft).map((text) => (
    <p key={text}>
      <Icon name="warning" />
      {text}
    </p>
  ))
  const [first, ...others] = wouldWait
    ? [<NoCapacity key="" prediction={forecast} framework={draft.framework} />, ...lines]
    : lines
  if (!first) return null
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <div className={styles.warnings} tabIndex={0}>
      {first}
      {others.length > 0 ? (
        <details>
          <summary>{t('moreWarnings', { count: others.length })}</summary>
          {others}
        </details>
      ) : null}
    </div>
  )
}
