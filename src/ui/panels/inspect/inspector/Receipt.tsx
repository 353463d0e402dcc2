/** Shows a receipt: a link to the real source code behind a simulated event, and whether we simplify it. */
import simplifications from '#content/locales/en/simplifications.ts'
import type { Receipt as ReceiptOf } from '#model/messages/catalogue.ts'
import { sourceOf } from '#model/sources.ts'
import type { ReactNode } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { Icon } from '../../../widgets/Icon.tsx'
import styles from './inspector.module.css'

/** A receipt describes its simplification in English, for the command line; this finds the key of the translation. */
const KEYS = new Map<string, string>(Object.entries(simplifications).map(([key, text]) => [text, key]))

export function Receipt({ receipt }: { readonly receipt: ReceiptOf }): ReactNode {
  const { t } = useWords('inspector')
  const { maybe } = useWords('simplifications')
  const { source, simplified } = receipt
  const { file, place, url } = sourceOf(source)
  return (
    <section className={styles.section} aria-label={t('receipt.title')}>
      <a className={styles.name} href={url} target="_blank" rel="noreferrer">
        <code>{place}</code>
      </a>
      <small>{file}</small>
      <p className="flex-row subheading">
        <Icon name={simplified === undefined ? 'check' : 'info'} small />
        {t(simplified === undefined ? 'receipt.exact' : 'receipt.simplified')}
      </p>
      {simplified ? <p className="muted">{maybe(KEYS.get(simplified) ?? '', {}, simplified)}</p> : null}
    </section>
  )
}
