/**
 * Heat map for more than a dozen agents: one cell for each, coloured by its used cpus and hatched if resources are
 * offered.
 */
import { ALLOCATION_TEXTS } from '#content/locales/features/allocation.ts'
import { type AgentView, agentViews } from '#derive/cluster/agents.ts'
import { currentBranch } from '#store/session/session.ts'
import { type CSSProperties, type KeyboardEvent, type ReactNode, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { agentName } from '../../../widgets/names.ts'
import styles from './allocation.module.css'
import { HeatTime } from './HeatTime.tsx'

/** Clusters with fewer agents need no heat map. */
const A_DOZEN = 12
const MAX_CELLS = 1000

/**
 * Index of the cell to which a key moves the focus; up and down move by a row of the layout. The whole map is a single
 * tab stop.
 */
function wantedCell(key: string, cells: readonly HTMLElement[], at: number): number {
  const top = cells[at]?.offsetTop ?? 0
  const columns = cells.filter((cell) => cell.offsetTop === top).length
  const by = { ArrowRight: 1, ArrowLeft: -1, ArrowDown: columns, ArrowUp: -columns }[key]
  if (key === 'Home') return 0
  if (key === 'End') return cells.length - 1
  if (by === undefined) return -1
  return at + by >= 0 && at + by < cells.length ? at + by : at
}

interface CellProps {
  readonly agent: AgentView
  /** Whether the cell is the map's tab stop. */
  readonly stop: boolean
  readonly onFocus: () => void
  readonly onKeyDown: (event: KeyboardEvent<HTMLElement>) => void
}

function Cell({ agent, stop, onFocus, onKeyDown }: CellProps): ReactNode {
  const { intents } = useApp()
  const words = useWords(ALLOCATION_TEXTS)
  const { number, t } = words
  const { id, used, total, status } = agent
  const offered = agent.offeredTo.reduce((sum, [, { cpus }]) => sum + cpus, 0)
  const label = t('allocation.heatCell', {
    agent: agentName(words, id),
    used: number(used.cpus, 1),
    total: number(total.cpus, 1),
    offered: number(offered, 1),
  })
  return (
    <li>
      <button
        type="button"
        tabIndex={stop ? 0 : -1}
        aria-label={label}
        data-tip={label}
        data-active={status === 'active'}
        data-offered={offered > 0 || undefined}
        style={{ '--part': `${Math.round((used.cpus / total.cpus) * 100)}%` } as CSSProperties}
        onFocus={onFocus}
        onKeyDown={onKeyDown}
        onClick={() => intents.select({ kind: 'component', id })}
      />
    </li>
  )
}

export function Heat({ ordinal }: { readonly ordinal: number }): ReactNode {
  const { store } = useApp()
  const { t } = useWords(ALLOCATION_TEXTS)
  const [here, setHere] = useState(0)
  const { trace, scenario } = currentBranch(store.getState())
  if (scenario.agents.length <= A_DOZEN) return null
  const agents = agentViews({ trace, scenario, ordinal, at: trace.at[ordinal] ?? 0 })
    .filter(({ status, total }) => status !== 'joining' && total.cpus > 0)
    .slice(0, MAX_CELLS)
  const more = scenario.agents.length - MAX_CELLS
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const cells = [...(event.currentTarget.closest('ul')?.querySelectorAll('button') ?? [])]
    const to = cells[wantedCell(event.key, cells, here)]
    if (!to) return
    event.preventDefault()
    event.stopPropagation()
    to.focus()
  }
  return (
    <section aria-label={t('allocation.heat')}>
      <h3 className={styles.sub}>{t('allocation.heat')}</h3>
      <HeatTime ordinal={ordinal} />
      <ul className={styles.heat}>
        {agents.map((agent, k) => (
          <Cell
            key={agent.id}
            agent={agent}
            stop={k === Math.min(here, agents.length - 1)}
            onFocus={() => setHere(k)}
            onKeyDown={onKeyDown}
          />
        ))}
      </ul>
      {more > 0 ? <p>{t('allocation.heatMore', { count: more })}</p> : null}
    </section>
  )
}
