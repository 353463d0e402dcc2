/** A link to copy, with its QR code and its code for embedding. */
import { type FocusEvent, type ReactNode, useState } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { MAX_QR_LENGTH, Qr } from '../../../widgets/Qr.tsx'
import { CheckField, TextField } from '../../../widgets/Field.tsx'
import { CopyButton } from '../../../widgets/CopyButton.tsx'
import { PublicAddress, useAddress } from './PublicAddress.tsx'

const COPY_FIELD = { readOnly: true, rows: 3, onFocus: ({ target }: FocusEvent<HTMLInputElement>) => target.select() }

interface LinkProps {
  readonly label: string
  readonly fragment: string | undefined
  /** What the link contains. */
  readonly note: string
  /** What to know before sending the link. */
  readonly children?: ReactNode
}

export function Link({ label, fragment, note, children }: LinkProps): ReactNode {
  const { t } = useWords('share')
  const address = useAddress()
  const [isBare, setBare] = useState(false)
  const embedUrl = `${address.pageUrl}?embed=1${fragment}`
  const link = fragment === undefined ? '' : isBare ? embedUrl : `${address.pageUrl}${fragment}`
  const embed = link && `<iframe src="${embedUrl}" width="800" height="600" title="Mesoscope"></iframe>`
  return (
    <>
      <TextField
        {...COPY_FIELD}
        data-first
        label={
          <>
            {label} <small>{link ? t('share.length', { count: link.length }) : t('share.none')}</small>
          </>
        }
        value={link}
      />
      <p className="flex-wrap">
        <CopyButton text={link} label={t('share.copy')} variant="primary" />
        <CheckField label={t('share.bare')} checked={isBare} onChange={setBare} />
      </p>
      <p className="muted">{note}</p>
      {children}
      <PublicAddress {...address} />
      <details>
        <summary>{t('share.qrAndEmbed')}</summary>
        <div className="stack">
          {link && link.length <= MAX_QR_LENGTH ? (
            <figure className="muted stack">
              <Qr text={link} sizePx={184} />
              <figcaption>{t('share.qr')}</figcaption>
            </figure>
          ) : null}
          <TextField {...COPY_FIELD} label={t('share.embed')} value={embed} />
          <CopyButton text={embed} label={t('share.copyEmbed')} />
        </div>
      </details>
    </>
  )
}
