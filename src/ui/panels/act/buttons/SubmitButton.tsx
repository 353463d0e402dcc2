/** The main button: it submits an app, a job or a process. A scenario with several kinds of framework has several. */
import { openDialog } from '#store/session/openPanels.ts'
import { currentBranch } from '#store/session/session.ts'
import { openSubmitForm, type SubmittableKind, submittableKinds } from '#store/session/work.ts'
import type { ReactNode } from 'react'
import { Button } from '../../../widgets/Button.tsx'
import { useApp, useSessionShallow, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'

export function SubmitButton({ work, isMain }: { work: SubmittableKind; isMain: boolean }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const label = t(work === 'app' ? 'act.newApp' : `act.submit.${work}`)
  const open = (): void => (work === 'app' ? openDialog(panels, 'newApp') : openSubmitForm(panels, work))
  return (
    <Button variant={isMain ? 'primary' : 'outline'} data-work={work} onClick={open}>
      <Icon name="plus" />
      {label}
    </Button>
  )
}

/** The kinds of work that the open scenario takes, the main one first. */
export function useSubmittableWork(): ReturnType<typeof submittableKinds> {
  return useSessionShallow((session) => submittableKinds(currentBranch(session).scenario))
}
