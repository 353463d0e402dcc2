/** The words that a link carries for its recipient, and the fields for the title and the note. */
import { MAX_INTRO_LENGTH } from '#model/link/intro.ts'
import type { LinkIntro } from '#model/link/types.ts'
import type { App } from '#store/app.ts'
import { headlineOf } from '#store/links/headline.ts'
import { hasReplacedTexts } from '#store/links/redactedSession.ts'
import { introOf, proposedTitle } from '#store/links/sharedLink.ts'
import { conclusionStore } from '#store/session/conclusion.ts'
import { setNote } from '#store/session/note.ts'
import type { OpenPanels } from '#store/session/openPanels.ts'
import type { Session } from '#store/session/session.ts'
import { typedTitleOf, typeTitle } from '#store/session/title.ts'
import { type ReactNode, useEffect, useRef, useState } from 'react'
import { useStore } from 'zustand'
import { redactedHeadlineOf } from '../../../pictures/useExportedApp.ts'
import { useApp, useSession, useWords } from '../../../widgets/context.ts'
import { TextField } from '../../../widgets/Field.tsx'

interface Shared {
  readonly session: Session
  readonly panels: OpenPanels
  readonly includesSecrets: boolean
  /** The result of `useExportedApp`. */
  readonly exported: App | null | undefined
}

/** The headline is that of the run as it is shared, so a redacted run has none until it is simulated. */
export function useIntro({ session, panels, includesSecrets, exported }: Shared) {
  const drafts = useSession((now) => now.drafts)
  const title = useSession((now) => now.title ?? null)
  useStore(conclusionStore) // What if may reach its conclusion while the dialog is open.
  const isRedacted = !includesSecrets && hasReplacedTexts(session)
  const redactedHeading = exported ? redactedHeadlineOf(exported) : null
  const heading = isRedacted ? redactedHeading : headlineOf(session)
  return { intro: introOf({ ...session, drafts, title }, panels, heading), proposal: proposedTitle(session, heading) }
}

interface IntroFieldsProps {
  readonly session: Session
  readonly intro: LinkIntro
  readonly proposal: string
}

export function IntroFields({ session, intro, proposal }: IntroFieldsProps): ReactNode {
  const { intents, opener } = useApp()
  const { t } = useWords('share')
  // Null until the user types. An emptied field stays empty, and the link has the proposal.
  const [typed, setTyped] = useState(typedTitleOf(session))
  const fields = useRef<HTMLDivElement>(null)
  const selectProposal = (): void => {
    if (typed === null) fields.current?.querySelector<HTMLInputElement>('[name=title]:focus')?.select()
  }
  // Typing replaces the proposal, which may arrive after the focus.
  useEffect(selectProposal, [proposal, typed])
  const onType = (text: string): void => {
    setTyped(text)
    typeTitle(opener.writer, text)
  }
  return (
    <div className="stack" ref={fields}>
      <TextField
        label={t('share.runTitle')}
        name="title"
        // On a touch screen, the keyboard would cover the dialog.
        data-first={matchMedia('(pointer: coarse)').matches ? undefined : true}
        placeholder={proposal}
        maxLength={MAX_INTRO_LENGTH}
        value={typed ?? proposal}
        onFocus={selectProposal}
        onChange={onType}
      />
      <TextField
        label={t('share.note')}
        maxLength={MAX_INTRO_LENGTH}
        value={intro.note ?? ''}
        onChange={(text) => setNote(intents, session, text)}
      />
    </div>
  )
}
