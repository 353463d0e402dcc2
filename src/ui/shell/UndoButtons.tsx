import { canUndoOrRedo } from '#store/session/undo.ts'
import { type ReactNode, useRef } from 'react'
import { CommandButton } from '../widgets/Button.tsx'
import { useSession, useWords } from '../widgets/context.ts'
import { useRefocusOnRemoval } from '../widgets/focus.ts'

interface Props {
  /** Whether to show icons instead of labels. */
  readonly isCompact: boolean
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
export function RedoButton({ isCompact }: Props): ReactNode {
  const canRedo = useSession((session) => canUndoOrRedo(session, 'redo'))
  return canRedo ? <Redo key={String(isCompact)} isCompact={isCompact} /> : null
}

/** Redo comes first, so that Undo stays under the pointer when Redo appears. */
export function UndoButtons({ isCompact }: Props): ReactNode {
  const { t } = useWords()
  const canUndo = useSession((session) => canUndoOrRedo(session, 'undo'))
  return (
    <>
      <RedoButton isCompact={isCompact} />
      <CommandButton id="undo" isOff={!canUndo} {...(isCompact ? { icon: 'undo' } : { variant: 'bare' })}>
        {t('transport.undo')}
      </CommandButton>
      <CommandButton id="startAgain" {...(isCompact ? { icon: 'restart' } : { variant: 'bare' })} />
    </>
  )
}
