/** The picture that Copy image copies, as a link to the page that the recipient gets. */
import { type ReactNode, useEffect, useEffectEvent, useState } from 'react'
import { imageUrl, type Picture } from '../../../pictures/picture.ts'
import { usePagePicture } from '../../../pictures/usePagePicture.tsx'
import { useWords } from '../../../widgets/context.ts'
import styles from './share.module.css'

const TYPING_PAUSE_MS = 400

export function PreviewPicture({ note }: { readonly note: string }): ReactNode {
  const { t } = useWords('share')
  const { draw, renderer } = usePagePicture()
  const [picture, setPicture] = useState<Picture | null>()
  const paint = useEffectEvent(() => void draw().then(setPicture))
  const delayMs = useEffectEvent(() => (picture ? TYPING_PAUSE_MS : 0))
  // Drawing takes a while, so it waits until the dialog is on the screen, and for a pause in typing.
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    const frame = requestAnimationFrame(() => (timer = setTimeout(paint, delayMs())))
    return () => {
      cancelAnimationFrame(frame)
      clearTimeout(timer)
    }
  }, [note])
  return (
    <>
      {picture ? (
        <img src={imageUrl(picture)} alt={t('share.preview')} data-tall={picture.height > picture.width} />
      ) : null}
      {renderer}
    </>
  )
}

interface PreviewProps {
  /** Undefined while it is being created; null if it is too large. */
  readonly fragment: string | null | undefined
  readonly children: ReactNode
}

export function Preview({ fragment, children }: PreviewProps): ReactNode {
  const { t } = useWords('share')
  return (
    <div className={styles.preview}>
      {children}
      {fragment ? (
        <a href={fragment.startsWith('#') ? `${fragment}&preview=1` : fragment} target="_blank" rel="noreferrer">
          <span>{t('share.openPreview')}</span>
        </a>
      ) : null}
    </div>
  )
}
