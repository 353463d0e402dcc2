/** The button with which a learner hands in a solution: as a link or, if this page can make none, as a file. */
import { lessonForSharedLink } from '#store/links/playingLesson.ts'
import { readPublicAddress, sharedAddress } from '#store/links/publicAddress.ts'
import type { ReactNode } from 'react'
import { runAsWebPage } from '#ui/panels/share/dialog/webPage.ts'
import { SaveWebPage } from '#ui/panels/share/dialog/SaveWebPage.tsx'
import { CommandButton } from '#ui/widgets/Button.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'

export function HandIn(): ReactNode {
  const app = useApp()
  const { t } = useWords('challenge')
  const currentPage = () =>
    runAsWebPage(app, app.store.getState(), lessonForSharedLink(app.panels.getState()), /* includesSecrets */ false)
  return sharedAddress(readPublicAddress(app.opener.storage), location) === null ? (
    <SaveWebPage label={t('goal.save')} createPage={currentPage} />
  ) : (
    <CommandButton id="copyLink" variant="outline">
      {t('goal.copy')}
    </CommandButton>
  )
}
