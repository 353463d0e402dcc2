/** The page's right-hand column for either branch: its cluster, or the selection with the fields that differ. */
import { unlabelled } from '#derive/compare/content.ts'
import type { TraceStore } from '#model/trace/store.ts'
import { panelChoice } from '#store/session/sidePanels.ts'
import { type ReactNode, useEffect, useRef } from 'react'
import { useStore } from 'zustand'
import { IconButton } from '../../../widgets/Button.tsx'
import { AppContext, useApp, useSession } from '../../../widgets/context.ts'
import { Segmented } from '../../../widgets/Segmented.tsx'
import { Table } from '../../../widgets/Table.tsx'
import { ClusterColumn } from '../../inspect/cluster/ClusterColumn.tsx'
import { fieldsOf, shortIds } from '../../inspect/inspector/Fields.tsx'
import { Inspector } from '../../inspect/inspector/Inspector.tsx'
import styles from './details.module.css'
import { activeSide, rightSelection, focusLeft, focusRight, type SidesStore } from './sides.ts'
import type { Paired } from './useComparison.ts'

const MAX_ROWS = 12

interface Row {
  readonly name: string
  readonly left: string
  readonly right: string
}

/** Fields with different values; uuids and sequence numbers are ignored. */
export function differingFields(left: TraceStore, l: number, right: TraceStore, r: number): readonly Row[] {
  const ours = new Map(fieldsOf(left.body(l)))
  const theirs = new Map(fieldsOf(right.body(r)))
  return [...new Set([...ours.keys(), ...theirs.keys()])].flatMap((name): Row[] => {
    const [a = '', b = ''] = [ours.get(name), theirs.get(name)]
    const isTime = /timestamp$/i.test(name)
    return isTime || unlabelled(a) === unlabelled(b) ? [] : [{ name, left: shortIds(a), right: shortIds(b) }]
  })
}

/** Fields of the selected message that differ between the two runs, if both have it. */
function Differing({ pair, labels: { say }, sides }: Paired): ReactNode {
  const left = useSession((session) => session.selection)
  const right = rightSelection(useStore(sides), useApp().store.getState())
  if (left?.kind !== 'record' || right?.kind !== 'record') return null
  const rows = differingFields(pair.left.trace, left.ordinal, pair.right.trace, right.ordinal)
  if (rows.length === 0) return null
  return (
    <section className={styles.differing}>
      <h3>{say('differing')}</h3>
      <Table columns={[say('field'), say('left'), say('right')]}>
        {rows.slice(0, MAX_ROWS).map((row) => (
          <tr key={row.name}>
            <th scope="row">{row.name}</th>
            <td>{row.left || say('none1')}</td>
            <td>{row.right || say('none1')}</td>
          </tr>
        ))}
      </Table>
    </section>
  )
}

/** Whether either branch has a selection, and the user has not closed the inspector. */
export function useHasSelection(sides: SidesStore): boolean {
  const now = useStore(sides)
  return useSession(
    (session) =>
      (session.selection ?? rightSelection(now, session)) !== null && panelChoice('inspector', session) !== false,
  )
}

export function Details({ hasSelection, ...paired }: Paired & { readonly hasSelection: boolean }): ReactNode {
  const app = useApp()
  const { labels, sides, beside } = paired
  const { say, names, words } = labels
  const now = useStore(sides)
  const active = useSession((session) => activeSide(now, session))
  const top = useRef<HTMLDivElement>(null)
  // The tab panel keeps its scroll position from the list, so it is reset.
  useEffect(() => {
    top.current?.closest('[role=tabpanel]')?.scrollTo(0, 0)
  }, [])
  const turn = (to: string): void => {
    if (to === 'left') focusLeft(sides)
    else focusRight(app, sides, rightSelection(now, app.store.getState()))
  }
  const unselect = (): void => {
    app.intents.select(null)
    if (active === 'right') focusRight(app, sides, null)
  }
  return (
    <div ref={top} className={styles.details} data-active={active}>
      <div className={styles.which}>
        <Segmented
          label={say('detailsOf')}
          value={active}
          options={['left', 'right']}
          nameOf={(value) => say(value)}
          onChange={turn}
        />
        <span>{names[active]}</span>
        {hasSelection ? <IconButton icon="cross" label={words.t('dialog.close')} onClick={unselect} /> : null}
      </div>
      {hasSelection ? <Differing {...paired} /> : null}
      <AppContext.Provider value={active === 'right' ? beside : app}>
        {hasSelection ? <Inspector key={active} /> : <ClusterColumn key={active} />}
      </AppContext.Provider>
    </div>
  )
}
