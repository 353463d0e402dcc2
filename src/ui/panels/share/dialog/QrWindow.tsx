/** A link's QR code as large as the window, for the phones in a room. */
import { isLocalAddress } from '#store/links/publicAddress.ts'
import { sharedLinkOf } from '#store/links/sharedLink.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { Dialog } from '@base-ui/react/dialog'
import { type ReactNode, useCallback, useRef, useState } from 'react'
import { IconButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { MAX_QR_LENGTH, Qr } from '../../../widgets/Qr.tsx'
import { useResolved } from '../../../widgets/useResolved.ts'
import { useSize } from '../../../widgets/useSize.ts'
import { LocalAddressNote, PublicAddress, useAddress } from './PublicAddress.tsx'
import styles from './qrWindow.module.css'

/** Nobody types a longer address. */
const MAX_TYPED_LENGTH = 90

function Code({ link }: { readonly link: string }): ReactNode {
  const room = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(room)
  return (
    <div ref={room} className={styles.code}>
      <Qr text={link} sizePx={Math.min(width, height)} isForScreen />
    </div>
  )
}

interface QrWindowProps {
  /** Undefined while there is none yet; null if the scenario is too large for one. */
  readonly link: string | null | undefined
  readonly onClose: () => void
  readonly children?: ReactNode
}

export function QrWindow({ link, onClose, children }: QrWindowProps): ReactNode {
  const { t } = useWords('share')
  const isTooLong = link === null || (link !== undefined && link.length > MAX_QR_LENGTH)
  return (
    <Dialog.Root open onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Popup className={styles.window} aria-label={t('share.qr')} data-qr-window>
          <span className={styles.close}>
            <IconButton icon="cross" label={t('dialog.close')} onClick={onClose} />
          </span>
          {link && !isTooLong ? <Code link={link} /> : null}
          {isTooLong ? <p role="alert">{t('share.noQr')}</p> : null}
          {link && link.length <= MAX_TYPED_LENGTH ? <p className={styles.typed}>{link}</p> : null}
          {children}
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  )
}

/** The code of the current moment, without the Share dialog. It asks for an address that phones can reach, if needed. */
export function QrDialog(): ReactNode {
  const { store, panels } = useApp()
  const address = useAddress()
  const { pageUrl } = address
  const [needsAddress] = useState(pageUrl === null || isLocalAddress(pageUrl))
  const suffix = useResolved(useCallback(() => sharedLinkOf(store.getState(), panels.getState()), [store, panels]))
  const link = pageUrl === null ? undefined : suffix && pageUrl + suffix
  return (
    <QrWindow link={link} onClose={() => closeDialog(panels)}>
      <LocalAddressNote {...address} />
      {needsAddress ? <PublicAddress {...address} /> : null}
    </QrWindow>
  )
}
