/** The picture of a size or a weight: the agents with their tasks, and what still waits. */
import { sameJson } from '#base/json.ts'
import { amountText } from '#narration/text/amounts.ts'
import { ownerOf } from '#features/whatIf/facts/subjects.ts'
import { range, sum } from 'd3'
import { memo, type ReactNode } from 'react'
import type { Placement, Size, Subject } from '#features/whatIf/model/trial.ts'
import { useWords } from '#ui/widgets/context.ts'
import { type OwnerColor, useOwnerColor } from '#ui/widgets/useOwnerColor.ts'
import { colorVariables } from '#ui/theme/fills.ts'
import styles from './pictures.module.css'

/** Tasks that are a smaller part of the cluster are drawn as one block. */
const MIN_BLOCK_SHARE = 1 / 100

interface BarProps extends Pick<Placement, 'agents'> {
  readonly resource: keyof Size
  readonly color: OwnerColor
}

function Bar({ agents, resource, color }: BarProps): ReactNode {
  const total = sum(agents, (agent) => agent[resource])
  return (
    <div className={styles.bar}>
      {agents.map((agent, index) => (
        <div key={index} className={styles.agent} style={{ flexGrow: (100 * agent[resource]) / total }}>
          {agent.blocks.flatMap(({ owner, count, [resource]: size }, kind) => {
            const pieces = size / total < MIN_BLOCK_SHARE ? 1 : count
            const style = {
              width: `${(100 * size * count) / pieces / agent[resource]}%`,
              ...colorVariables(color(owner)),
            }
            return range(pieces).map((n) => <i key={`${kind} ${n}`} style={style} />)
          })}
        </div>
      ))}
    </div>
  )
}

interface AgentsProps {
  readonly placement: Placement
  readonly subject: Subject
  /** Teams are drawn with both, because either may be their dominant resource. */
  readonly resource: keyof Size | 'both'
}

export const Agents = memo(function Agents({
  placement: { agents, waiting },
  subject,
  resource,
}: AgentsProps): ReactNode {
  const words = useWords('whatIf')
  const ownerColor = useOwnerColor()
  // Teams have the colours of their columns. Otherwise the subject stands out from its faint neighbours.
  const color: OwnerColor = (owner) => {
    if (resource === 'both') return ownerColor(owner && { ...owner, app: null })
    return sameJson(owner, ownerOf(subject))
      ? ownerColor(owner)
      : `color-mix(in srgb, ${ownerColor(owner)} 30%, var(--canvas))`
  }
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
            <Bar key={name} agents={agents} resource={name} color={color} />,
          ])
        ) : (
          <Bar agents={agents} resource={resource} color={color} />
        )}
      </div>
      {waiting > 0 ? <span className={styles.waiting}>{words.t('waiting', { count: waiting })}</span> : null}
    </div>
  )
})
