/** The reader's page for What if. */
import type { WhatIfParts } from '#features/whatIf/ui/Layout.tsx'
import { WhatIf } from '#features/whatIf/ui/WhatIf.tsx'
import { conclusionStore } from '#store/session/conclusion.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { useSession } from '../widgets/context.ts'
import { useIsOneColumn } from './useIsOneColumn.ts'
import styles from './reader.module.css'
import { Heading, Sections, useClaimedHeading } from './Sections.tsx'

function Layout({ attributes, above, about, name, input, watch, request, rows, ...parts }: WhatIfParts): ReactNode {
  const isConcluded = useStore(conclusionStore, (state) => state.headline !== null)
  const claimed = useClaimedHeading()?.headline
  const isOneColumn = useIsOneColumn()
  const headline = !isConcluded && claimed ? claimed : parts.headline
  const slider = input ? (
    <div className={styles.setting}>
      <h3>{name}</h3>
      {input}
    </div>
  ) : null
  const answer = (
    <>
      <div aria-live="polite">
        <Heading above={above} headline={headline} />
      </div>
      {isOneColumn ? null : about}
      {slider}
      {request}
    </>
  )
  return (
    <div {...attributes}>
      <Sections {...{ headline, answer }} controls={watch} figure={<div className={styles.rows}>{rows}</div>}>
        {isOneColumn ? about : null}
      </Sections>
    </div>
  )
}

export function WhatIfPage(): ReactNode {
  const selection = useSession((session) => (session.selection?.kind === 'whatIf' ? session.selection : null))
  return selection && <WhatIf selection={selection} arrange={(parts) => <Layout {...parts} />} />
}
