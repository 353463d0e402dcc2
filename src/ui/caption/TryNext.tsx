import type { ReactNode } from 'react'
import { type Choice, ChoiceList } from '../widgets/ChoiceList.tsx'
import { useWords } from '../widgets/context.ts'
import styles from './caption.module.css'

export function TryNext({ choices }: { readonly choices: readonly Choice[] }): ReactNode {
  const { t } = useWords('caption')
  if (choices.length === 0) return null
  return (
    <fieldset className={styles.experiments}>
      <legend>{t('tryNext')}</legend>
      <ChoiceList choices={choices} />
    </fieldset>
  )
}
