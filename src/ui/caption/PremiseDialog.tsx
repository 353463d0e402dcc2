import { titleOf } from '#store/links/builtIn.ts'
import type { ReactNode } from 'react'
import { useBranch, useWords } from '../widgets/context.ts'
import { DialogFrame } from '../widgets/DialogFrame.tsx'
import { PremiseText } from './Premise.tsx'

export function PremiseDialog(): ReactNode {
  const { t, lang } = useWords()
  const title = useBranch(({ document }) => titleOf(document, lang))
  return (
    <DialogFrame title={title || t('scenario.about')} size="small" isStack>
      <PremiseText />
    </DialogFrame>
  )
}
