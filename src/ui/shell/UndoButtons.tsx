import { canUndoOrRedo } from '#store/session/undo.ts'
import { type ReactNode, useRef } from 'react'
import { CommandButton } from '../widgets/Button.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { useRefocusOnRemoval } from '../widgets/focus.ts'

interface Props {
  /** Whether to show an icon instead of a label. */
  readonly isCompact?: boolean
}

function Redo({ isCompact }: Props): ReactNode {
  const { t } = useWords()
  const button = useRef<HTMLButtonElement>(null)
  useRefocusOnRemoval(button)
  if (isCompact) return <CommandButton ref={button} id="redo" icon="redo" />
  return (
    <CommandButton ref={button} id="redo" variant="bare">
      {t('transport.redo')}
    </CommandButton>
  )
}

/** Shown only while there is something to redo. */
export function RedoButton({ isCompact = false }: Props): ReactNode {
  const canRedo = useSession((session) => canUndoOrRedo(session, 'redo'))
  return canRedo ? <Redo isCompact={isCompact} /> : null
}

/** Redo comes first, so that Undo stays under the pointer when Redo appears. */
export function UndoButtons(): ReactNode {
  const { t } = useWords()
  const canUndo = useSession((session) => canUndoOrRedo(session, 'undo'))
  return (
    <>
      <RedoButton />
      <CommandButton id="undo" isOff={!canUndo} variant="bare">
        {t('transport.undo')}
      </CommandButton>
    </>
  )
}
