/** Above an embedded link: its title, the sender's note, and the way to the whole page. */
import { withIntro } from '#model/link/intro.ts'
import type { ReactNode } from 'react'
import { useSession, useWords } from '../widgets/context.ts'
import styles from './embedHeader.module.css'

export function EmbedHeader(): ReactNode {
  const { t } = useWords('reader')
  const arrival = useSession((session) => session.arrival)
  if (!arrival || !(arrival.title || arrival.note || arrival.headline)) return null
  const { title, note, headline, link } = arrival
  // After a reload, only the frame's own address is left.
  const fragment = link ?? withIntro(location.hash, arrival)
  return (
    <div className={styles.header} data-embed-header>
      {/* The view below shows the headline already. */}
      <h1 dir="auto">{title && title !== headline ? title : t('tagline')}</h1>
      <a href={location.pathname + fragment} target="_blank" rel="noopener">
        {t('wholePage')} <span aria-hidden="true">↗</span>
      </a>
      {note ? (
        <p dir="auto" data-shared-note>
          {note}
        </p>
      ) : null}
    </div>
  )
}
