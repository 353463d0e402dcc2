/** Comparison of two branches on a common clock: where and why they diverge, and all differences. */
import { compareWith, comparing } from '#store/compare/comparing.ts'
import { type ReactNode, useEffect } from 'react'
import { useSession } from '../../../widgets/context.ts'
import { useScreenSize } from '../../../widgets/media.ts'
import { Tabs } from '../../../widgets/Tabs.tsx'
import styles from './compare.module.css'
import { Details, useHasSelection } from './Details.tsx'
import { DifferenceList } from './DifferenceList.tsx'
import { Diagrams } from './Diagrams.tsx'
import { Head } from './Head.tsx'
import { type Paired, type Tab, useComparison } from './useComparison.ts'

/** The cluster or the selection of either branch, and the differences. In a narrow window they are tabs, closed at first. */
function Column(paired: Paired): ReactNode {
  const { labels, sides, tab, setTab } = paired
  const { say, words } = labels
  const hasSelection = useHasSelection(sides)
  const list = <DifferenceList {...paired} />
  const details = <Details {...paired} hasSelection={hasSelection} />
  if (useScreenSize() === 'desktop')
    return (
      <div className={styles.column}>
        <aside className={styles.inspector} aria-label={say('details')}>
          {details}
        </aside>
        {list}
      </div>
    )
  const nameOf = (one: Tab) =>
    one === 'details' ? words.t(hasSelection ? 'sheet.details' : 'sheet.cluster') : say(one)
  return (
    <div className={styles.column} data-tab={tab}>
      <Tabs
        label={say('title')}
        value={tab}
        options={['diagrams', 'list', 'details']}
        nameOf={nameOf}
        onChange={setTab}
      >
        {{ diagrams: null, list, details }[tab]}
      </Tabs>
    </div>
  )
}

function Compared({ current, other }: { readonly current: string; readonly other: string }): ReactNode {
  const comparison = useComparison(current, other)
  const { pair, labels } = comparison
  return (
    <section className={styles.compare} aria-label={labels.say('title')}>
      <Head {...comparison} />
      <Diagrams {...comparison} />
      {pair ? <Column {...comparison} pair={pair} /> : null}
    </section>
  )
}

/** `other`: id of the branch that is compared with the current one. */
export function Compare({ other }: { readonly other: string }): ReactNode {
  const current = useSession((session) => session.current)
  const isThere = useSession((session) => session.branches[other] !== undefined)
  const isSame = current === other
  useEffect(() => {
    if ((!isThere || isSame) && comparing.getState().with === other) compareWith(null)
  }, [isThere, isSame, other])
  return isThere && !isSame ? <Compared key={`${current} ${other}`} current={current} other={other} /> : null
}
