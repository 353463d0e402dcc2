import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { type Choice, ChoiceList } from '../widgets/ChoiceList.tsx'
import { useWords } from '../widgets/context.ts'
import styles from './caption.module.css'

/** Below a long result, the list sticks to the bottom of its box, with all but its first choice scrolled out. */
function measureLaterChoices(list: HTMLElement): void {
  const first = list.querySelector('li') ?? list
  const px = list.getBoundingClientRect().bottom - first.getBoundingClientRect().bottom
  list.style.setProperty('--later-choices', `${px}px`)
}

interface TryNextProps {
  readonly choices: readonly Choice[]
  /** Whether more choices may be appended. */
  readonly isGrowing?: boolean
}

export function TryNext({ choices, isGrowing }: TryNextProps): ReactNode {
  const { t } = useWords('caption')
  const list = useRef<HTMLFieldSetElement>(null)
  const isEmpty = choices.length === 0
  useLayoutEffect(() => {
    const element = list.current
    if (isEmpty || !element) return undefined
    const observer = new ResizeObserver(() => measureLaterChoices(element))
    observer.observe(element)
    return () => observer.disconnect()
  }, [isEmpty])
  if (isEmpty) return null
  return (
    <fieldset ref={list} className={styles.experiments} data-growing={isGrowing || undefined}>
      <legend>{t('tryNext')}</legend>
      <ChoiceList choices={choices} />
    </fieldset>
  )
}
