/** A row of the app list: name, state, a “Why?” button while the app waits, and a menu. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import type { AppAt } from '#derive/panels/seriesIndex.ts'
import { openDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useState } from 'react'
import { labelWith } from '../../acting/actionLabel.ts'
import { perform } from '../../acting/perform.ts'
import { IconButton } from '../../widgets/Button.tsx'
import { useApp, useWords } from '../../widgets/context.ts'
import { MenuButton, type MenuGroup } from '../../widgets/Menu.tsx'
import { agentName, frameworkName } from '../../widgets/names.ts'
import { appName } from './appName.ts'
import styles from './apps.module.css'
import { type AppState, clauseOf, standingOf } from './clause.ts'
import { Broken, Mark } from './Mark.tsx'
import { needsOf } from './status.ts'
import { Tasks } from './Tasks.tsx'
import { WhyButton } from './WhyButton.tsx'

function appGroups(
  app: ReturnType<typeof useApp>,
  words: ReturnType<typeof useWords>,
  { framework, point }: AppAt,
): readonly MenuGroup[] {
  const { t } = words
  const { id } = point
  return [
    {
      items: [
        { label: t('apps.scale'), run: () => openDialog(app.panels, 'scale', id) },
        { label: t('apps.edit'), run: () => openDialog(app.panels, 'submit', id) },
        {
          label: labelWith(words, 'restartApp', { name: id }),
          run: () => void perform(app, words, { do: 'restartApp', framework, app: id }),
        },
        {
          label: labelWith(words, 'resetDelay', { name: id }),
          run: () => void perform(app, words, { do: 'resetDelay', framework, app: id }),
        },
        {
          label: labelWith(words, 'destroyApp', { name: id }),
          run: () => void perform(app, words, { do: 'destroyApp', framework, app: id }),
        },
      ],
    },
  ]
}

interface Props {
  readonly row: AppAt
  readonly state: AppState
  readonly waits: boolean
}

export function AppRow({ row, state, waits }: Props): ReactNode {
  const app = useApp()
  const words = useWords(APP_TEXTS)
  const say = useWords(APP_TEXTS).t
  const [isWide, setWide] = useState(false)
  const { point, framework } = row
  const { title, path } = appName(point.id)
  const names = { agent: (id: string) => agentName(words, id), framework: frameworkName(framework) }
  const needs = needsOf(words, point)
  const groups = (): readonly MenuGroup[] => [
    { items: [{ label: say('details'), checked: isWide, run: () => setWide(!isWide) }] },
    ...appGroups(app, words, row),
  ]
  return (
    <li className={styles.app}>
      <Mark standing={standingOf(state)} />
      <button type="button" className={styles.name} aria-expanded={isWide} onClick={() => setWide(!isWide)}>
        <Broken text={title} />
      </button>
      <MenuButton
        trigger={<IconButton icon="more" label={words.t('apps.menu', { name: point.id })} />}
        groups={groups}
      />
      <div className={styles.state}>
        <p>
          {path === null ? null : (
            <small>
              <Broken text={say('inPath', { path })} />
            </small>
          )}{' '}
          {clauseOf(say, names, state)}
        </p>
        {waits ? <WhyButton id={point.id} /> : null}
      </div>
      {isWide ? (
        <div className={styles.more}>
          {needs === '' ? null : <small>{needs}</small>}
          <Tasks tasks={point.tasks} framework={framework} />
        </div>
      ) : null}
    </li>
  )
}
