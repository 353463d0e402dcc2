/** Says what the recipient of a link to localhost needs, and takes the page's public address. */
import {
  isLocalAddress,
  parseAddress,
  readPublicAddress,
  savePublicAddress,
  sharedAddress,
} from '#store/links/publicAddress.ts'
import { HAS_SHAREABLE_ADDRESS } from '#store/standalone.ts'
import { type ReactNode, useId, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { TextField } from '../../../widgets/Field.tsx'
import styles from './share.module.css'

/** `pageUrl` is what links begin with; null if there can be none. */
export function useAddress() {
  const { storage } = useApp().opener
  const [typed, setTyped] = useState(() => readPublicAddress(storage))
  const onType = (text: string): void => {
    setTyped(text)
    savePublicAddress(storage, parseAddress(text) ?? '')
  }
  return { pageUrl: sharedAddress(typed, location), typed, onType }
}

/** Warns that a link to this computer opens nowhere else. */
export function LocalAddressNote({ pageUrl }: Pick<ReturnType<typeof useAddress>, 'pageUrl'>): ReactNode {
  const { t } = useWords('share')
  if (pageUrl === null || !isLocalAddress(pageUrl)) return null
  return <p className="secondary">{t('address.local', { host: new URL(pageUrl).host })}</p>
}

export function PublicAddress({ pageUrl, typed, onType }: ReturnType<typeof useAddress>): ReactNode {
  const { t } = useWords('share')
  const id = useId()
  if (HAS_SHAREABLE_ADDRESS && !isLocalAddress(location.href)) return null
  const isInvalid = typed.trim() !== '' && parseAddress(typed) === null
  const isLocal = pageUrl === null || isLocalAddress(pageUrl)
  const note = isLocal ? t('address.none') : t('address.public', { host: new URL(pageUrl).host })
  return (
    <div className={styles.address} data-local={isLocal}>
      <p id={id} aria-live="polite">
        {isInvalid ? t('address.invalid') : note}
      </p>
      <TextField
        label={t('address.label')}
        inputMode="url"
        placeholder="https://example.org/mesoscope/"
        value={typed}
        isInvalid={isInvalid}
        aria-describedby={id}
        onChange={onType}
      />
    </div>
  )
}
