/** Shows the CPUs and memory of each framework, so that the user can guess which one DRF serves next. */
import type { Contenders } from '#derive/decide/contenders.ts'
import type { CSSProperties, ReactNode } from 'react'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './decide.module.css'
import { type DecideWords, useDecideWords } from './decideWords.ts'

const GB = 1024

interface GaugeProps {
  readonly fraction: number
  readonly text: string
  /** Whether this is the framework's dominant resource; null until the user has answered. */
  readonly isDominant: boolean | null
}

function Gauge({ fraction, text, isDominant }: GaugeProps): ReactNode {
  const { t, number } = useDecideWords()
  return (
    <div>
      <div
        className={styles.gauge}
        style={{ '--part': fraction } as CSSProperties}
        data-minor={isDominant === false || undefined}
      >
        {isDominant === null ? null : t('percent', { share: number(fraction * 100, 0) })}
      </div>
      {text}
    </div>
  )
}

interface HoldingsProps {
  readonly contenders: Contenders
  /** The framework that Mesos asks first; null until the user has answered. */
  readonly first: string | null
  readonly button: (framework: string) => ReactNode
}

export function Holdings({ contenders: { total, frameworks }, first, button }: HoldingsProps): ReactNode {
  const { t, number } = useDecideWords()
  const byName = frameworks.toSorted((a, b) => (a.framework < b.framework ? -1 : 1))
  return (
    <ul className={styles.contenders}>
      {byName.map(({ used, framework, resource }) => (
        <li key={framework} data-first={framework === first || undefined}>
          <h3>{t(framework === first ? 'holds.first' : 'holds', { framework: frameworkName(framework) })}</h3>
          <div className={styles.gauges}>
            <Gauge
              fraction={used.cpus / (total.cpus || 1)}
              text={t('holds.cpus', { used: number(used.cpus, 1), total: number(total.cpus, 1) })}
              isDominant={first === null ? null : resource === 'cpus'}
            />
            <Gauge
              fraction={used.memMb / (total.memMb || 1)}
              text={t('holds.memory', { used: number(used.memMb / GB, 1), total: number(total.memMb / GB, 1) })}
              isDominant={first === null ? null : resource === 'memMb'}
            />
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
