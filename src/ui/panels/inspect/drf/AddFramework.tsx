/** Menu that adds a competing framework at the cursor. */
import { ADDED_KINDS, type AddedKind, withFramework } from '#derive/cluster/additions.ts'
import { playToOutcome } from '#store/playback/outcome.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import { MenuButton } from '../../../widgets/Menu.tsx'
import { editScenario } from './editScenario.ts'
import { useDrfWords } from './useDrfWords.ts'

export function AddFramework(): ReactNode {
  const app = useApp()
  const words = useDrfWords()
  const { t } = words
  const add = (kind: AddedKind): void => {
    const session = app.store.getState()
    const { document, scenario } = currentBranch(session)
    const atMs = Math.floor(session.cursor.at) + 1
    if (editScenario(app, words, withFramework(document, scenario, kind, atMs))) playToOutcome(app, atMs)
  }
  const items = ADDED_KINDS.map((kind) => ({
    label: t(`add.${kind}`),
    note: t(`add.${kind}.note`),
    run: () => add(kind),
  }))
  const trigger = (
    <Button>
      <Icon name="plus" small />
      {t('add')}
    </Button>
  )
  return <MenuButton trigger={trigger} groups={() => [{ label: t('add.hint'), items }]} />
}
