/** Says that others cannot open a link to localhost, and takes the page's public address. */
import { SHARE_TEXTS } from '#content/locales/features/share.ts'
import {
  isLocalAddress,
  parseAddress,
  readPublicAddress,
  savePublicAddress,
  sharedAddress,
} from '#store/links/publicAddress.ts'
import { type ReactNode, useId, useState } from 'react'
import { useApp, useWords } from '../../../widgets/context.ts'
import { TextField } from '../../../widgets/Field.tsx'
import styles from './share.module.css'

export interface Address {
  /** What links begin with. */
  readonly page: string
  readonly typed: string
  readonly onType: (text: string) => void
}

export function useAddress(): Address {
  const { storage } = useApp().opener
  const [typed, setTyped] = useState(() => readPublicAddress(storage))
  const onType = (text: string): void => {
    setTyped(text)
    savePublicAddress(storage, parseAddress(text) ?? '')
  }
  return { page: sharedAddress(typed, location), typed, onType }
}

export function PublicAddress({ page, typed, onType }: Address): ReactNode {
  const { t } = useWords(SHARE_TEXTS)
  const id = useId()
  if (!isLocalAddress(location.href)) return null
  const isInvalid = typed.trim() !== '' && parseAddress(typed) === null
  const isLocal = isLocalAddress(page)
  return (
    <div className={styles.notice} data-local={isLocal}>
      <p id={id} aria-live="polite">
        {isInvalid
          ? t('address.invalid')
          : t(isLocal ? 'address.local' : 'address.public', { host: new URL(page).host })}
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
