/** The main button: it submits an app, a job or a process. A scenario with several kinds of framework has several. */
import { openWork, type Work, workOf } from '#store/session/work.ts'
import type { ReactNode } from 'react'
import { Button, useChord } from '../../../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'

export function SubmitButton({ work, isMain }: { readonly work: Work; readonly isMain: boolean }): ReactNode {
  const { panels } = useApp()
  const { t } = useWords()
  const chord = useChord('submit')
  const label = t(work === 'app' ? 'act.submit' : `act.submit.${work}`)
  const main = { variant: 'primary', 'data-tip': label, 'data-chord': chord } as const
  return (
    <Button {...(isMain ? main : {})} data-work={work} onClick={() => openWork(panels, work)}>
      <Icon name="plus" />
      {label}
    </Button>
  )
}

/** The kinds of work that the open scenario takes, the main one first. */
export function useWork(): ReturnType<typeof workOf> {
  return workOf(useBranch((branch) => branch.scenario))
}
