/** What the open built-in scenario is, and what to watch: in the caption at its start, and in a dialog at any time. */
import { builtIn, titleOf } from '#store/links/builtIn.ts'
import { sameDocument } from '#store/links/opening.ts'
import type { ReactNode } from 'react'
import { useBranch, useSession, useWords } from '../widgets/context.ts'
import styles from './caption.module.css'
import { WithTerms } from './WithTerms.tsx'

export function PremiseText(): ReactNode {
  const { t, maybe } = useWords('premises')
  const id = useSession(({ base }) => base)
  const document = useBranch((branch) => branch.document)
  return (
    <>
      <p>
        <WithTerms text={maybe(`premise.${id}`, {}, '')} />
      </p>
      {sameDocument(builtIn(id) ?? document, document) ? null : <small>{t('edited')}</small>}
    </>
  )
}

export function Premise(): ReactNode {
  const { lang } = useWords()
  const title = useBranch(({ document }) => titleOf(document, lang))
  return (
    <div className={styles.text}>
      <h2>{title}</h2>
      <PremiseText />
    </div>
  )
}
