/** The short form for a new app in a dialog. */
import type { ReactNode } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { ShortForm } from './NewApp.tsx'

export function NewAppDialog(): ReactNode {
  const { t } = useWords('newApp')
  const title = useEditedAction()?.title ?? t('title')
  return (
    <DialogFrame title={title} size="small">
      <ShortForm />
    </DialogFrame>
  )
}
