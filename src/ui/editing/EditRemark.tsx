/** Says what the last edit changed, and what difference that makes at the time at which it was made. */
import { EDITING_TEXTS } from '#content/locales/features/editing.ts'
import { compareWithDocument } from '#store/compare/without.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import type { EditingWords } from './applyEdit.ts'
import styles from './editing.module.css'
import type { Baseline, LastEdit } from './lastEdit.ts'
import { type Serving, servingAt } from './serving.ts'

const MAX_NAMED = 2

/** Null while the run is being replayed. */
function effectText(words: EditingWords, { serving: before }: Baseline, after: Serving | null): string | null {
  if (!after) return null
  if (!before || before.size + after.size === 0) return ''
  const changes = [...new Set([...after.keys(), ...before.keys()])]
    .map((name) => ({ name, now: after.get(name) ?? 0, before: before.get(name) ?? 0 }))
    .filter((change) => change.now !== change.before)
  if (changes.length === 0) return words.t('effect.none')
  const named = changes.slice(0, MAX_NAMED).map((change) => words.t('effect.one', change))
  const rest = changes.length > MAX_NAMED ? [words.t('effect.more', { count: changes.length - MAX_NAMED })] : []
  return [...named, ...rest].join(words.gap)
}

export function EditRemark({ edit: { before, describe } }: { readonly edit: LastEdit }): ReactNode {
  const app = useApp()
  const words = useWords(EDITING_TEXTS)
  const effect = useStore(app.store, (session) =>
    effectText(words, before, servingAt(currentBranch(session), before.atMs)),
  )
  return (
    <p className={styles.remark} aria-busy={effect === null} data-edit-remark>
      <output>{describe(words) + words.gap + (effect ?? '')}</output>{' '}
      <Button variant="link" onClick={() => compareWithDocument(app, before.document, words.t('before'))}>
        {words.t('compare')}
      </Button>
    </p>
  )
}
