import type { ReactNode } from 'react'
import { useSession } from '../widgets/context.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import { WithTerms } from './WithTerms.tsx'
import { isPlayingRows } from '#store/playback/moment.ts'

interface CaptionTextProps {
  readonly headline: string
  readonly text: string
  /** Whether the text says why the protocol needs a step. */
  readonly isWhy?: boolean
  /** Ends the text. */
  readonly link?: ReactNode
}

/** During playback there is time to read a headline only, so the text appears at rest. */
export function CaptionText({ headline, text, isWhy = false, link }: CaptionTextProps): ReactNode {
  const isPlaying = useSession(isPlayingRows)
  return (
    <>
      <h2>
        <Unbroken text={headline} />
      </h2>
      {/* The key replaces the paragraph. If React reused its nodes, the browser would report a layout shift. */}
      {isPlaying ? null : (
        <p key={headline + text} data-why={isWhy || undefined}>
          <WithTerms text={text} />
          {link}
        </p>
      )}
    </>
  )
}
