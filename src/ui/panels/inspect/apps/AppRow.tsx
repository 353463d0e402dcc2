/** A row of the app list: name, state, “Why?” while the app waits, and a menu. A click selects the app and lists its tasks. */
import { APP_TEXTS } from '#content/locales/features/apps.ts'
import type { AppAt } from '#derive/panels/seriesIndex.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { type CSSProperties, type ReactNode, useState } from 'react'
import { kindOf } from '../../../acting/fitting.ts'
import { appActions } from '../../../acting/workMenus.ts'
import { IconButton } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { MenuButton, type MenuGroup } from '../../../widgets/Menu.tsx'
import { frameworkName } from '../../../widgets/names.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import { appName } from './appName.ts'
import styles from './apps.module.css'
import { type AppState, clauseOf, standingOf } from './clause.ts'
import { Broken, Mark } from './Mark.tsx'
import { ProcessButtons } from './ProcessButtons.tsx'
import { needsOf } from './status.ts'
import { Tasks } from './Tasks.tsx'
import { WhyButton } from './WhyButton.tsx'

/** Passes a click on the row's text to its name, which is the control for keyboards and screen readers. */
function forwardClicks(row: HTMLElement | null): () => void {
  const forward = ({ target }: Event): void => {
    if (target instanceof Element && !target.closest('button, [role=menu]')) row?.querySelector('button')?.click()
  }
  row?.addEventListener('click', forward)
  return () => row?.removeEventListener('click', forward)
}

interface Props {
  readonly row: AppAt
  readonly state: AppState
  readonly waits: boolean
}

export function AppRow({ row, state, waits }: Props): ReactNode {
  const app = useApp()
  const words = useWords(APP_TEXTS)
  const say = words.t
  const [isOpened, setOpened] = useState(false)
  const { point, framework } = row
  const { title, path } = appName(point.id)
  const owner = { framework, app: point.id }
  const isSelected = isHighlighted(useHighlight().owner, owner)
  const isWide = isOpened || isSelected
  const style = { '--owner': useOwnerColor()(owner) } as CSSProperties
  const isProcess = useBranch((branch) => kindOf(branch.scenario, framework) === 'bcs')
  const needs = needsOf(words, point)
  const groups = (): readonly MenuGroup[] => [
    { items: [{ label: say('details'), checked: isOpened, run: () => setOpened(!isOpened) }] },
    { items: appActions(app, words, row) },
  ]
  return (
    <li
      ref={forwardClicks}
      className={styles.app}
      style={style}
      data-app={point.id}
      data-selected={isSelected || undefined}
    >
      <Mark standing={standingOf(state)} />
      <button
        type="button"
        className={styles.name}
        aria-pressed={isSelected}
        onClick={() => app.highlight.toggleOwner(owner)}
      >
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
          {clauseOf(words, frameworkName(framework), state)}
        </p>
        {waits ? <WhyButton id={point.id} /> : null}
      </div>
      {isProcess && point.wanted > 0 ? <ProcessButtons row={row} /> : null}
      {isWide ? (
        <div className={styles.more}>
          {needs === '' ? null : <small>{needs}</small>}
          <Tasks tasks={point.tasks} framework={framework} />
        </div>
      ) : null}
    </li>
  )
}
