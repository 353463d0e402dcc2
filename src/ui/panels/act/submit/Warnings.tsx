/** Warns of settings that Marathon accepts but that are probably mistakes, and of Marathon bugs that affect the app. */
import { IMPORT_TEXTS } from '#content/locales/features/import.ts'
import { warningText } from '#content/locales/warningText.ts'
import { listDefinitions } from '#model/import/members.ts'
import type { ClusterView } from '#model/marathon/answer.ts'
import { hostnamesAt } from '#model/marathon/hostnames.ts'
import { releaseBugs } from '#model/marathon/releaseBugs.ts'
import type { App } from '#model/marathon/shape.ts'
import { definitionWarnings, dependencyWarnings, keyWarnings, knownIds } from '#model/warnings/definition.ts'
import { hostWarnings } from '#model/warnings/hosts.ts'
import type { ReactNode } from 'react'
import { useBranch, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import type { AppJson } from './appForm.ts'
import styles from './submit.module.css'

interface WarningsProps {
  readonly doc: AppJson
  /** The app as Marathon would store it. */
  readonly app: App
  readonly cluster: ClusterView
}

export function Warnings({ doc, app, cluster }: WarningsProps): ReactNode {
  const { t, lang } = useWords(IMPORT_TEXTS)
  const scenario = useBranch((branch) => branch.scenario)
  const warnings = [
    ...definitionWarnings(doc, app),
    ...dependencyWarnings(listDefinitions(doc), knownIds([...cluster.apps, app])),
    ...hostWarnings(doc, hostnamesAt(scenario, Infinity)),
    ...keyWarnings(doc, app.pod ? 'pod' : 'app'),
  ]
  const texts = [
    ...warnings.map((one) => `${one.path || app.id}: ${warningText(lang)(one)}`),
    ...releaseBugs(app).map((bug) => t(`release.${bug}`)),
  ]
  if (texts.length === 0) return null
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- the keyboard must be able to scroll it
    <div className={styles.warnings} tabIndex={0}>
      {[...new Set(texts)].map((text) => (
        <p key={text}>
          <Icon name="warning" />
          {text}
        </p>
      ))}
    </div>
  )
}
