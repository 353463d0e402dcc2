/** Only a picture and a link can show the rows of What if. The other exports have the run itself. */
import type { ReactNode } from 'react'
import { useSession, useWords } from '../../../widgets/context.ts'

export function WhatIfNote({ about }: { readonly about: 'handout' | 'diagramText' }): ReactNode {
  const { t } = useWords('share')
  const isWhatIf = useSession(({ selection }) => selection?.kind === 'whatIf')
  return isWhatIf ? <p className="muted">{t(`share.withoutWhatIf.${about}`)}</p> : null
}
