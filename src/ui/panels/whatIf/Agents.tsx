/** The picture of a size or a weight: the agents with their tasks, and what still waits. */
import { amountText } from '#derive/text/amounts.ts'
import type { Placement, Size } from '#model/whatIf/trial.ts'
import { range, sum } from 'd3'
import { memo, type ReactNode } from 'react'
import { useWords } from '../../widgets/context.ts'
import { useOwnerColor } from '../../widgets/useOwnerColor.ts'
import styles from './pictures.module.css'

/** Tasks that are a smaller part of the cluster are drawn as one block. */
const MIN_BLOCK_SHARE = 1 / 100

function Bar({ agents, resource }: Pick<Placement, 'agents'> & { readonly resource: keyof Size }): ReactNode {
  const color = useOwnerColor()
  const total = sum(agents, (agent) => agent[resource])
  return (
    <div className={styles.bar}>
      {agents.map((agent, index) => (
        <div key={index} className={styles.agent} style={{ flexGrow: (100 * agent[resource]) / total }}>
          {agent.blocks.flatMap(({ owner, count, [resource]: size }, kind) => {
            const pieces = size / total < MIN_BLOCK_SHARE ? 1 : count
            const style = { width: `${(100 * size * count) / pieces / agent[resource]}%`, color: color(owner) }
            return range(pieces).map((n) => <i key={`${kind} ${n}`} style={style} />)
          })}
        </div>
      ))}
    </div>
  )
}

interface AgentsProps {
  readonly placement: Placement
  /** Teams are drawn with both, because either may be their dominant resource. */
  readonly resource: keyof Size | 'both'
}

export const Agents = memo(function Agents({ placement: { agents, waiting }, resource }: AgentsProps): ReactNode {
  const words = useWords('whatIf')
  return (
    <div className={styles.agents} data-resource={resource}>
      <div aria-hidden>
        {resource === 'both' ? (
          (['cpus', 'mem'] as const).flatMap((name) => [
            <small key={`${name} total`}>
              {amountText(
                words,
                name,
                sum(agents, (agent) => agent[name]),
              )}
            </small>,
            <Bar key={name} agents={agents} resource={name} />,
          ])
        ) : (
          <Bar agents={agents} resource={resource} />
        )}
      </div>
      {waiting > 0 ? <span className={styles.waiting}>{words.t('waiting', { count: waiting })}</span> : null}
    </div>
  )
})
