/** The short form for a new app in a dialog. */
import { settlingNote } from '#store/playback/settling.ts'
import type { ReactNode } from 'react'
import { useEditedAction } from '../../../editing/editedAction.ts'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { ShortForm } from './NewApp.tsx'

export function NewAppDialog(): ReactNode {
  const [app, words, edited] = [useApp(), useWords('newApp'), useEditedAction()]
  const title = edited?.title ?? words.t('title')
  const note = edited ? undefined : settlingNote(app, words)
  return (
    <DialogFrame title={title} size="small">
      <ShortForm />
      {note ? (
        <p>
          <span className="muted">{note}</span>
        </p>
      ) : null}
    </DialogFrame>
  )
}
