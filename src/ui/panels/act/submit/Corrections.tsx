/** Errors of an app document by line, with suggestions, and buttons for automatic corrections. */
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { isRepairable, validateAppsText, type AppError, settingsToAccept } from '#model/import/validateApps.ts'
import { fillPlaceholders, findJsonDeviations, repairJson, placeholderNames } from '#model/import/jsonDeviations.ts'
import type { ClusterView } from '#model/marathon/answer.ts'
import { withMarathonSettings } from '#model/scenario/edit.ts'
import { currentBranch } from '#store/session/session.ts'
import { type ReactNode, useState } from 'react'
import { branchNameFromFeatureText } from '../../../acting/branchName.ts'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { ErrorList, FieldRow, TextField } from '../../../widgets/Field.tsx'
import { parseAppJson } from './predictResponse.ts'
import styles from './submit.module.css'

const MAX_SHOWN = 12

function Line({ problem: { line, path, words, advice } }: { readonly problem: AppError }): ReactNode {
  const say = useWords(IMPORT_TEXTS).t
  const sayUntyped = say as (key: string, params: object) => string
  return (
    <>
      {say('mend.line', { line })}: {path === '' ? '' : `${path}: `}
      {words}
      {advice ? <strong> {sayUntyped(`advice.${advice.key}`, advice.params)}</strong> : null}
    </>
  )
}

/** Input fields for the placeholders of a template. */
function Placeholders({ text, setText }: { text: string; setText: (text: string) => void }): ReactNode {
  const { t } = useWords(IMPORT_TEXTS)

  const names = placeholderNames(findJsonDeviations(text))
  const [values, setValues] = useState<Readonly<Record<string, string>>>({})
  const given = Object.fromEntries(names.flatMap((name) => (values[name] ? [[name, values[name]]] : [])))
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
      <Button disabled={Object.keys(given).length === 0} onClick={() => setText(fillPlaceholders(text, given))}>
        {t('mend.fill')}
      </Button>
    </FieldRow>
  )
}

interface CorrectionsProps {
  readonly text: string
  readonly setText: (text: string) => void
  readonly cluster: ClusterView
  readonly framework: string
  /** Whether errors are listed; false if each field shows its own. */
  readonly listsErrors: boolean
}

function errorsIn(text: string, cluster: ClusterView): readonly AppError[] {
  const { problems, apps } = validateAppsText(text, cluster)
  return [...problems, ...apps.flatMap((app) => app.problems)]
}

export function Corrections({ text, setText, cluster, framework, listsErrors }: CorrectionsProps): ReactNode {
  const { store, intents } = useApp()
  const words = useWords(IMPORT_TEXTS)
  const { doc } = parseAppJson(text)
  const problems = errorsIn(text, cluster)
  if (problems.length === 0) return null
  // The Marathon settings under which the app would be accepted, if there are any.
  const setting = doc === null ? null : settingsToAccept(doc, cluster)
  const isTemplate = problems.some(({ advice }) => advice?.key === 'placeholder')
  const applySettings = (): void => {
    if (setting === null) return
    const document = withMarathonSettings(currentBranch(store.getState()).document, framework, setting)
    intents.editFrom(document, 0, branchNameFromFeatureText(words, IMPORT_TEXTS, 'mend.settings'))
  }
  const listed = problems.slice(0, MAX_SHOWN).map((problem, k) => <Line key={k} problem={problem} />)
  return (
    <div className={styles.corrections}>
      {listsErrors || doc === null ? <ErrorList errors={listed} /> : null}
      {isRepairable(text) ? <Button onClick={() => setText(repairJson(text))}>{words.t('mend.clean')}</Button> : null}
      {isTemplate ? <Placeholders text={text} setText={setText} /> : null}
      {setting === null ? null : <Button onClick={applySettings}>{words.t('mend.settings')}</Button>}
    </div>
  )
}
