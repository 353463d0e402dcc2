/** Says what the last edit changed, and what difference that makes at the time at which it was made. */
import { timedEntries, timeOfEntry } from '#model/scenario/timedEntries.ts'
import { compareWithDocument } from '#store/compare/without.ts'
import { type Branch, currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useStore } from 'zustand'
import { showOutcome } from '../acting/perform.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useWords } from '../widgets/context.ts'
import type { EditingWords } from './applyEdit.ts'
import styles from './editing.module.css'
import type { Baseline, LastEdit } from './lastEdit.ts'
import { type Serving, servingAt, SOON_MS } from './serving.ts'

const MAX_NAMED = 2

/** Empty if nothing differs. */
function changesText(words: EditingWords, before: Serving, after: Serving, key: 'effect.one' | 'effect.soon'): string {
  const changes = [...new Set([...after.keys(), ...before.keys()])]
    .map((name) => ({ name, now: after.get(name) ?? 0, before: before.get(name) ?? 0 }))
    .filter((change) => change.now !== change.before)
  const named = changes.slice(0, MAX_NAMED).map((change) => words.t(key, change))
  const rest = changes.length > MAX_NAMED ? [words.t('effect.more', { count: changes.length - MAX_NAMED })] : []
  return [...named, ...rest].join(words.gap)
}

function effectOf(
  words: EditingWords,
  before: Baseline,
  branch: Branch,
): { readonly text: string; readonly isReplaying?: true; readonly isAhead?: true } {
  const now = servingAt(branch, before.atMs)
  if (!now) return { text: '', isReplaying: true }
  const text = before.serving ? changesText(words, before.serving, now, 'effect.one') : ''
  const soon = servingAt(branch, before.atMs + SOON_MS)
  if (text !== '' || !soon || !before.servingSoon || soon.size === 0) return { text }
  const ahead = changesText(words, before.servingSoon, soon, 'effect.soon')
  return ahead === '' ? { text: words.t('effect.none') } : { text: ahead, isAhead: true }
}

export function EditRemark({ edit: { before, describe } }: { readonly edit: LastEdit }): ReactNode {
  const app = useApp()
  const words = useWords('editing')
  const branch = useStore(app.store, currentBranch)
  const { text, isReplaying, isAhead } = effectOf(words, before, branch)
  const watch = (): void => {
    const times = timedEntries(branch.document).map((entry) => timeOfEntry(branch.document, entry))
    showOutcome(app, times.findLast((atMs) => atMs <= before.atMs) ?? before.atMs)
  }
  return (
    <p className={styles.remark} aria-busy={isReplaying} data-edit-remark>
      <output>{describe(words) + words.gap + text}</output>
      {isAhead ? (
        <Button variant="link" onClick={watch}>
          {words.t('watch')}
        </Button>
      ) : null}
      <Button variant="link" onClick={() => compareWithDocument(app, before.document, words.t('before'))}>
        {words.t('compare')}
      </Button>
    </p>
  )
}
