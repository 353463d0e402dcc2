/** Connects the detailed diagram to the session: passes its props and handles its callbacks. */
import type { Words } from '#content/locales/words.ts'
import { type ReactNode, useEffect, useMemo, useState } from 'react'
import { Diagram } from '../diagram/OldDiagram.tsx'
import type { Controller } from '../diagram/controller.ts'
import { HighlightBar } from '../diagram/HighlightBar.tsx'
import type { SignInPage } from '../diagram/signs.ts'
import type { DiagramProps } from '../diagram/types.ts'
import { useEmphasis } from '../diagram/useEmphasis.ts'
import { useApp, useBranch, useOpenPanels, useSession, useWords } from '../widgets/context.ts'
import { markerName } from '../widgets/names.ts'
import { diagramWords } from './diagramWords.ts'
import { DeliveryDrag, Peek, Signs } from './diagramParts.tsx'
import type { Peeked } from './Peek.tsx'
import styles from './shell.module.css'
import { useDiagramProps } from './useDiagramProps.ts'

/** The branch's markers with their display names. */
function useMarks(words: Words): NonNullable<DiagramProps['marks']> {
  const markers = useBranch((branch) => branch.markers)
  return useMemo(() => markers.map((mark, n) => ({ ...mark, name: markerName(words, mark, n) })), [markers, words])
}

/** Registers the mounted diagram's zoom commands with the playback. */
function useController() {
  const { playback } = useApp()
  const [controller, setController] = useState<Controller | null>(null)
  useEffect(() => {
    playback.lookThrough(controller?.lens ?? null)
    return () => playback.lookThrough(null)
  }, [playback, controller])
  return [controller, setController] as const
}

/** The symbol under the pointer, or `all` while all symbols are named. */
function useSigns() {
  const [sign, setSign] = useState<SignInPage | null>(null)
  const isAll = useOpenPanels((panels) => panels.signs)
  return [isAll ? 'all' : sign, setSign] as const
}

export function DetailedDiagram(): ReactNode {
  const { intents, panels } = useApp()
  const words = useWords()
  const props = useDiagramProps(intents.select, (menu) => panels.setState({ menu }))
  const { view } = props
  const loading = useSession((session) => session.opening || typeof session.replaying === 'number')
  const emphasis = useEmphasis()
  const marks = useMarks(words)
  const texts = useMemo(() => diagramWords(words), [words])
  const [peeked, setPeeked] = useState<Peeked | null>(null)
  const [sign, setSign] = useSigns()
  const [controller, setController] = useController()
  const embed = useSession((session) => session.embed)
  return (
    <>
      <div className={styles.drawing} data-drawing>
        <Diagram
          onController={setController}
          {...props}
          {...emphasis}
          marks={marks}
          scrubbing={panels.getState().scrubbing}
          words={texts}
          loading={loading}
          onOpenFold={(ordinal) => intents.setView({ open: [...view.open, ordinal] })}
          onCloseFold={(ordinal) => intents.setView({ open: view.open.filter((other) => other !== ordinal) })}
          onSign={setSign}
          onPeek={(ordinal, place) => setPeeked(ordinal === null || place === null ? null : { ordinal, place })}
        />
        <HighlightBar />
        {controller && !embed ? <DeliveryDrag controller={controller} /> : null}
      </div>
      {peeked ? <Peek peeked={peeked} /> : null}
      {controller && sign ? <Signs pointed={sign} controller={controller} /> : null}
    </>
  )
}
