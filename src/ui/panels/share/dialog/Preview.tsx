/** A small picture of the moment that a link opens, made by the image export. */
import type { ReactNode } from 'react'
import { slideOfPage } from '../../../pictures/slide.ts'
import { useWords } from '../../../widgets/context.ts'
import { useResolved } from '../../../widgets/useResolved.ts'
import styles from './share.module.css'

/** Painting measures the whole page, so it waits until the dialog is on the screen. Null without a diagram. */
async function paintPreview(): Promise<string | null> {
  await new Promise((resolve) => requestAnimationFrame(() => setTimeout(resolve)))
  const picture = slideOfPage()
  return picture && `data:image/svg+xml;charset=utf-8,${encodeURIComponent(picture.svg)}`
}

export function Preview(): ReactNode {
  const { t } = useWords('share')
  const url = useResolved(paintPreview)
  if (url === null) return null
  return <div className={styles.preview}>{url ? <img src={url} alt={t('share.preview')} /> : null}</div>
}
