/** Says what sharing replaces and what remains, lists both on request, and offers the original values. */
import { redactForSharing } from '#content/scenarios/redaction.ts'
import { abbreviateNames } from '#model/import/note.ts'
import type { Lesson } from '#model/lesson/document.ts'
import type { ScenarioDocument } from '#model/scenario/document.ts'
import type { Replacement } from '#model/secrets/redact.ts'
import { REMAINING_KINDS, SECRET_KINDS } from '#model/secrets/rules.ts'
import { publicValuesOf, unknownPatternsOf } from '#store/links/lessonSecrets.ts'
import { type ReactNode, useState } from 'react'
import { useWords } from '../../../widgets/context.ts'
import { CheckField } from '../../../widgets/CheckField.tsx'
import styles from './share.module.css'

const MAX_NAMES = 12

type Listed = Pick<Replacement, 'kind' | 'path' | 'owner' | 'name'>

/**
 * The user's choice between redacted and original values, which holds until the dialog is closed. `isPrivate`: whether
 * the documents were imported, and so name real hosts and apps. `lesson`: one that is shared with them.
 */
export function useSharing(documents: readonly ScenarioDocument[], isPrivate: boolean, lesson?: Lesson) {
  const [includesSecrets, setIncludesSecrets] = useState(false)
  const redacted = documents.map((document) => redactForSharing(document, lesson && publicValuesOf(lesson)))
  const patterns = (lesson ? unknownPatternsOf(lesson) : []).map((path): Listed => ({
    kind: 'other',
    path,
    owner: '',
    name: path,
  }))
  const replaced: readonly Listed[] = [...redacted.flatMap((one) => one.replaced), ...patterns]
  // False for a built-in scenario, which needs no privacy notice.
  const isSensitive = replaced.length > 0 || isPrivate
  return { redacted, replaced, isSensitive, includesSecrets, setIncludesSecrets }
}

function Rows({ rows }: { readonly rows: readonly (readonly [string, readonly string[]])[] }): ReactNode {
  return (
    <dl className={styles.rows}>
      {rows
        .filter(([, names]) => names.length > 0)
        .map(([label, names]) => (
          <div key={label}>
            <dt className="secondary">{label}</dt>
            <dd>{abbreviateNames([...new Set(names)], MAX_NAMES)}</dd>
          </div>
        ))}
    </dl>
  )
}

function placeName({ owner, name }: Listed): string {
  return owner === '' ? name : `${name} (${owner})`
}

export function Privacy(sharing: ReturnType<typeof useSharing>): ReactNode {
  const { redacted, replaced, includesSecrets, setIncludesSecrets } = sharing
  const { t, gap } = useWords('privacy')
  const count = new Set(replaced.map(({ path, owner, name }) => `${path} ${owner} ${name}`)).size
  const namesOf = (kind: string): readonly string[] => replaced.filter((one) => one.kind === kind).map(placeName)
  return (
    <section className={styles.notice} data-original={includesSecrets} aria-label={t('title')}>
      <p aria-live="polite">
        {count === 0 ? t('nothing') : t(includesSecrets ? 'original' : 'replaced', { count })}
        {includesSecrets ? null : gap + t('namesRemain')}
      </p>
      <details>
        <summary>{t('details')}</summary>
        <div className="stack">
          <Rows rows={SECRET_KINDS.map((kind) => [t(`kind.${kind}`), namesOf(kind)])} />
          <h3 className="subheading">{t('remains')}</h3>
          <Rows
            rows={REMAINING_KINDS.map((it) => [t(`remains.${it}`), redacted.flatMap((one) => one.remaining[it])])}
          />
          <p className="muted">{t('remainsToo')}</p>
        </div>
      </details>
      {count === 0 ? null : (
        <CheckField label={t('includeOriginal')} checked={includesSecrets} onChange={setIncludesSecrets} />
      )}
    </section>
  )
}

/** Stands in for the exports until the redacted run is ready. */
export function ExportStatus({ hasFailed }: { readonly hasFailed: boolean }): ReactNode {
  const { t } = useWords('privacy')
  return <output>{t(hasFailed ? 'exportFailed' : 'preparing')}</output>
}
