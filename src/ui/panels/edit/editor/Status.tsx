/** The editor's footer: whether the text is valid, its errors or warnings, and buttons that fix or discard it. */
import { translatedError } from '#content/locales/errorText.ts'
import { scenarioFromFiles } from '#model/import/gather.ts'
import { repairJson } from '#model/import/jsonDeviations.ts'
import { isRepairable } from '#model/import/validateApps.ts'
import { type Recognised, recogniseText } from '#model/import/recognise.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import { printScenario } from '#model/scenario/print.ts'
import type { ParseIssue } from '#model/scenario/types.ts'
import { markImported } from '#store/session/branches.ts'
import { type ReactNode, useMemo } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useOpenPanels, useWords } from '../../../widgets/context.ts'
import { ErrorList } from '../../../widgets/Field.tsx'
import { useIsLive } from '../../../widgets/useIsLive.ts'
import { challengeScenario, warningsIn } from '../import/warnings.ts'
import styles from './editor.module.css'
import type { Editing } from './useEditing.ts'

const MAX_SHOWN = 5

/** Pasted texts that the footer names instead of listing their errors. `foreign`: a format that is not a scenario. */
const IMPORT_KINDS: readonly Recognised['kind'][] = ['apps', 'group', 'processes', 'cluster', 'foreign']

function IssueList({ issues }: { readonly issues: readonly ParseIssue[] }): ReactNode {
  const words = useWords()
  const errors = issues.slice(0, MAX_SHOWN).map((issue) => (
    <>
      {issue.path === '' || issue.path === '/' ? null : <code>{issue.path} </code>}
      {translatedError(words, issue)}
    </>
  ))
  return <ErrorList errors={errors} />
}

/** The keys of a valid scenario that have no effect. */
function Warnings({ document, text }: { readonly document: ScenarioDocument; readonly text: string }): ReactNode {
  const words = useWords()
  const challenge = useOpenPanels(challengeScenario)
  const { heading, details } = useMemo(
    () => warningsIn(document, words, text, challenge),
    [document, words, text, challenge],
  )
  if (details.length === 0) return null
  return (
    <>
      <p>{heading}</p>
      <IssueList issues={details} />
    </>
  )
}

type StatusProps = Editing & { readonly isCodeEditor: boolean }

export function Status({ text, document, issues, write, discard, isCodeEditor }: StatusProps): ReactNode {
  const { opener } = useApp()
  const { t } = useWords('editor')
  const tImport = useWords('import').t
  const isLive = useIsLive()
  const recognised = issues.length > 0 ? recogniseText(text) : null
  const importCandidate = recognised && IMPORT_KINDS.includes(recognised.kind) ? recognised : null
  // Of the foreign formats, only a file of Marathon pods can be run.
  const isUnconvertible = importCandidate?.kind === 'foreign' && !importCandidate.pods
  const verdict = (): string => {
    if (isUnconvertible) return tImport(`foreign.${importCandidate.what}`)
    if (importCandidate) return t(importCandidate.kind === 'cluster' ? 'isCluster' : 'isApps')
    return issues.length === 0 ? t(isLive ? 'goodLive' : 'editor.good') : t('editor.bad', { count: issues.length })
  }
  const convert = (): void => {
    // Pasted production data may hold secrets; a scenario that is marked as imported stays out of the page's URL.
    markImported(opener.writer)
    const converted = importCandidate && scenarioFromFiles([{ name: '', found: importCandidate }])?.document
    if (converted) write(printScenario(converted, 2))
  }
  return (
    <div className={styles.status}>
      <output>{verdict()}</output>
      {importCandidate ? null : <IssueList issues={issues} />}
      {document ? <Warnings document={document} text={text} /> : null}
      {isCodeEditor && issues.length === 0 ? <p className="muted">{t('shortcutHint')}</p> : null}
      {issues.length > 0 ? (
        <div className="flex-wrap">
          {importCandidate && !isUnconvertible ? <Button onClick={convert}>{t('makeScenario')}</Button> : null}
          {isRepairable(text) ? <Button onClick={() => write(repairJson(text))}>{tImport('mend.clean')}</Button> : null}
          <Button variant="bare" onClick={discard}>
            {t('discard')}
          </Button>
        </div>
      ) : null}
    </div>
  )
}
