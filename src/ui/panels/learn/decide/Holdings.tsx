/** Shows the CPUs and memory of each framework, so that the user can guess which one DRF serves next. */
import type { Contenders } from '#views/decide/contenders.ts'
import type { CSSProperties, ReactNode } from 'react'
import { frameworkName } from '../../../widgets/names.ts'
import { RoleBadge } from '../../../widgets/RoleBadge.tsx'
import styles from './decide.module.css'
import { type DecideWords, useDecideWords } from './decideWords.ts'
import { useOwnerColor } from './useOwnerColor.ts'

const GAUGES = [
  { resource: 'cpus', text: 'holds.cpus', unit: 1 },
  { resource: 'memMb', text: 'holds.memory', unit: 1024 },
] as const

interface HoldingsProps {
  readonly contenders: Contenders
  /** The framework that Mesos asks first; null until the user has answered. */
  readonly first: string | null
  readonly button: (framework: string) => ReactNode
}

export function Holdings({ contenders: { total, frameworks }, first, button }: HoldingsProps): ReactNode {
  const { t, number } = useDecideWords()
  const colorOf = useOwnerColor()
  const byName = frameworks.toSorted((a, b) => (a.framework < b.framework ? -1 : 1))
  return (
    <ul className={styles.contenders}>
      {byName.map(({ used, framework, resource: dominant }) => (
        <li key={framework} style={colorOf({ framework, app: null })} data-first={framework === first || undefined}>
          <h3>
            <RoleBadge icon="scheduler" color="var(--color)" />
            {t(framework === first ? 'holds.first' : 'holds', { framework: frameworkName(framework) })}
          </h3>
          <div className={styles.gauges}>
            {GAUGES.map(({ resource, text, unit }) => {
              const fraction = used[resource] / (total[resource] || 1)
              const isMarkedNonDominant = first !== null && resource !== dominant
              return (
                <div key={resource}>
                  <div
                    className={styles.gauge}
                    style={{ '--part': fraction } as CSSProperties}
                    data-minor={isMarkedNonDominant || undefined}
                  >
                    {first === null ? null : t('percent', { share: number(fraction * 100, 0) })}
                  </div>
                  {t(text, { used: number(used[resource] / unit, 1), total: number(total[resource] / unit, 1) })}
                </div>
              )
            })}
          </div>
          {button(framework)}
        </li>
      ))}
    </ul>
  )
}

/** Text with the shares that the sorter compares. */
export function sharesText({ t, number, list }: DecideWords, { frameworks }: Contenders): string {
  return list(
    frameworks.map(({ framework, share, resource }) =>
      t(`share.${resource}`, { framework: frameworkName(framework), share: number(share * 100, 0) }),
    ),
  )
}
