/** Resources held by each framework, which the user compares to choose the next one. */
import type { Contender, Contenders } from '#derive/decide/contenders.ts'
import type { CSSProperties, ReactNode } from 'react'
import { frameworkName } from '../../../widgets/names.ts'
import styles from './decide.module.css'
import { type DecideWords, useDecideWords } from './decideWords.ts'

const GB = 1024

function Bar({ part, text }: { readonly part: number; readonly text: string }): ReactNode {
  return (
    <dd>
      {text}
      <i className={styles.bar} style={{ '--part': part } as CSSProperties} aria-hidden="true" />
    </dd>
  )
}

interface HoldingsProps {
  readonly contenders: Contenders
  /** Returns the button or the name of a framework. */
  readonly head: (contender: Contender) => ReactNode
}

export function Holdings({ contenders: { total, frameworks }, head }: HoldingsProps): ReactNode {
  const { tell, number } = useDecideWords()
  const byName = frameworks.toSorted((a, b) => (a.framework < b.framework ? -1 : 1))
  return (
    <ul className={styles.contenders}>
      {byName.map((contender) => {
        const { used, framework } = contender
        const memory = { used: number(used.memMb / GB, 1), total: number(total.memMb / GB, 1) }
        return (
          <li key={framework}>
            {head(contender)}
            <dl>
              <Bar
                part={used.cpus / (total.cpus || 1)}
                text={tell('holds.cpus', { used: number(used.cpus, 1), total: number(total.cpus, 1) })}
              />
              <Bar part={used.memMb / (total.memMb || 1)} text={tell('holds.memory', memory)} />
            </dl>
          </li>
        )
      })}
    </ul>
  )
}

/** Text with the shares that the sorter compares. */
export function sharesText({ tell, number, list }: DecideWords, { frameworks }: Contenders): string {
  return list(
    frameworks.map(({ framework, share, resource }) =>
      tell(`share.${resource}`, { framework: frameworkName(framework), share: number(share * 100, 0) }),
    ),
  )
}
