/** Dialog for sharing the current moment: a link, a QR code, an embed, pictures, files, and an app as a command. */
import { lessonForSharedLink } from '#store/links/playingLesson.ts'
import { isPrivate } from '#store/links/privacy.ts'
import { linkOf, sharedDocuments } from '#store/links/writeLink.ts'
import { type ReactNode, useCallback, useState } from 'react'
import { CommandButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { DialogFrame } from '../../../widgets/DialogFrame.tsx'
import { useResolved } from '../../../widgets/useResolved.ts'
import { Curl, Downloads } from './Exports.tsx'
import { Link } from './Link.tsx'
import { Privacy, useSharing } from './Privacy.tsx'

export function Share(): ReactNode {
  const { store, panels } = useApp()
  const { t } = useWords('share')
  // The moment at which the dialog was opened, even if the run continues playing.
  const [session] = useState(() => store.getState())
  const [lesson] = useState(() => lessonForSharedLink(panels.getState()))
  const sharing = useSharing(sharedDocuments(session, lesson), isPrivate(session))
  const { includesSecrets } = sharing
  const fragment = useResolved(
    useCallback(() => linkOf(session, lesson, includesSecrets), [session, lesson, includesSecrets]),
  )
  const privacy = sharing.isSensitive ? <Privacy {...sharing} /> : null
  return (
    <DialogFrame isStack title={t('share.title')}>
      {fragment === null ? (
        <>
          <p>{t('notice.noRoom')}</p>
          {privacy}
        </>
      ) : (
        <Link label={t('share.link')} fragment={fragment} note={t(lesson ? 'share.holdsLesson' : 'share.holds')}>
          {privacy}
        </Link>
      )}
      <details open={fragment === null}>
        <summary>{t('share.exports')}</summary>
        <div className="stack">
          <Downloads includesSecrets={includesSecrets} />
          <Curl includesSecrets={includesSecrets} />
        </div>
      </details>
      {lesson || panels.getState().editor ? null : (
        <CommandButton id="addMoment" variant="outline">
          {t('share.explain')}
        </CommandButton>
      )}
    </DialogFrame>
  )
}
