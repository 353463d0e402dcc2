/** A button that copies a text and confirms it. */
import type { ReactNode } from 'react'
import { Button, type Variant } from '../../../widgets/Button.tsx'
import { useWords } from '../../../widgets/context.ts'
import { useCopy } from '../../../widgets/useCopy.ts'

interface CopyProps {
  readonly text: string
  readonly label: string
  readonly variant?: Variant
}

export function Copy({ text, label, variant = 'outline' }: CopyProps): ReactNode {
  const { t } = useWords()
  const [copied, copy] = useCopy<string>()
  return (
    <Button variant={variant} onClick={() => copy(text, text)}>
      {copied === text ? t('share.copied') : label}
    </Button>
  )
}
