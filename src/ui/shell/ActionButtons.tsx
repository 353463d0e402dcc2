/** The buttons below the caption: one for each kind of work that can be submitted, and Break it. */
import type { SubmittableKind } from '#store/session/work.ts'
import type { ReactNode } from 'react'
import { BreakMenu } from '../panels/act/buttons/BreakMenu.tsx'
import { SubmitButton } from '../panels/act/buttons/SubmitButton.tsx'
import { useWords } from '../widgets/context.ts'
import styles from './left.module.css'

interface Props {
  readonly kinds: readonly SubmittableKind[]
  /** The kind whose button stands out. */
  readonly main?: SubmittableKind | undefined
}

export function ActionButtons({ kinds, main }: Props): ReactNode {
  const { t } = useWords()
  return (
    <section className={styles.actions} aria-label={t('act.title')}>
      {kinds.map((work) => (
        <SubmitButton key={work} work={work} isMain={work === main} />
      ))}
      <BreakMenu />
    </section>
  )
}
