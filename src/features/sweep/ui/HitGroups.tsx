/**
 * Lists the results of a search over many seeds. A hit is a run that meets the condition; similar hits form a group,
 * which is listed once. Shrinking reduces a hit's scenario to a smaller one that still meets the condition.
 */
import { redactForSharing, redactPosition } from '#content/scenarios/redaction.ts'
import type { Words } from '#content/locales/words.ts'
import type { HitGroup, Sweep } from '#features/sweep/store/sweeping.ts'
import { readParameters, valuesOf } from '#features/sweep/model/parameters.ts'
import { encodeLink } from '#model/link/encode.ts'
import { builtIn } from '#store/links/builtIn.ts'
import { deflate } from '#store/links/deflate.ts'
import { readPublicAddress, sharedAddress } from '#store/links/publicAddress.ts'
import { openBranch } from '#store/session/openBranch.ts'
import { closeDialog } from '#store/session/openPanels.ts'
import { type ReactNode, useState } from 'react'
import { useStore } from 'zustand'
import { branchNameFromFeatureText } from '#ui/acting/branchName.ts'
import { Button } from '#ui/widgets/Button.tsx'
import { CopyButton } from '#ui/widgets/CopyButton.tsx'
import { useApp, useWords } from '#ui/widgets/context.ts'
import { recordSentence } from '#ui/wording/sentence.ts'
import { sweepFormChoices } from './draft.ts'
import { Picture, useThumbnails } from './Picture.tsx'
import { parameterText } from './SweepFields.tsx'
import { searchStore, representativeRun, type ShownRun, shrinkHit, type ShrinkState } from './sweepSearch.ts'
import styles from './sweep.module.css'

const MAX_SHOWN_GROUPS = 40

/** Button that creates and copies the link of a run. */
function CopyLink({ run, seed }: { readonly run: ShownRun; readonly seed: number }): ReactNode {
  const { t } = useWords('sweep')
  const { storage } = useApp().opener
  const [isTooLarge, setTooLarge] = useState(false)
  const pageUrl = sharedAddress(readPublicAddress(storage), location)
  if (pageUrl === null) return null
  const createLink = async (): Promise<string | null> => {
    // The link holds only the differences from the built-in scenario (`base`) that the search started from, if any.
    const { base: id } = searchStore.getState()
    const original = id === null ? undefined : builtIn(id)
    const base = original && id !== null ? { id, document: original } : null
    const { document } = redactForSharing(run.document)
    const position = redactPosition(run.hit.position, run.document, document)
    const link = await encodeLink({ document, base, position }, deflate)
    setTooLarge(!link.ok)
    return link.ok ? pageUrl + link.value : null
  }
  if (isTooLarge) return <span role="alert">{t('noLink')}</span>
  return <CopyButton label={t('link')} aria-label={t('linkOf', { seed: String(seed) })} text={createLink} />
}

export function shrinkStatusText(words: Words, shrinkState: ShrinkState): string {
  const { t, seconds } = words.with('sweep')
  if (shrinkState.state === 'working') return t('shrinking')
  if (shrinkState.state === 'failed') return t('shrinkFailed', { why: shrinkState.why })
  const { agents, frameworks, actions = [], untilMs } = shrinkState.document
  const agentCount = agents.reduce((total, { count = 1 }) => total + count, 0)
  const counts = { agents: agentCount, frameworks: frameworks.length, actions: actions.length }
  return t('shrunk', { ...counts, s: seconds(untilMs ?? 0) })
}

/** "number of agents: 3 · messages lost: 1". Empty if only the seed varies. */
export function variedValuesText(words: Words, { vary, document }: Sweep, seed: number): string {
  const parameters = readParameters(vary, document)
  if (!parameters.ok) return ''
  const { apps } = sweepFormChoices(document)
  return Object.entries(valuesOf(seed, parameters.value))
    .map(([name, value]) => parameterText(words.with('sweep').t, name, apps) + words.colon + words.number(value))
    .join(' · ')
}

function HitDetails({ hitGroup, run }: { readonly hitGroup: HitGroup; readonly run: ShownRun }): ReactNode {
  const app = useApp()
  const words = useWords('sweep')
  const shrinkState = useStore(searchStore, (search) => search.shrinkBySeed.get(hitGroup.hit.seed))
  const condition = useStore(searchStore, (search) => search.sweep?.find ?? '')
  const { seed } = hitGroup.hit
  const sweep = useStore(searchStore, (search) => search.sweep)
  // A minimized scenario may no longer have these values.
  const varied = sweep && shrinkState?.state !== 'done' ? variedValuesText(words, sweep, seed) : ''
  // The trace record at which the run met the condition.
  const { record, records: recordCount, position } = run.hit
  const canShrink = !shrinkState || shrinkState.state === 'failed'
  const open = (): void => {
    closeDialog(app.panels)
    const name = branchNameFromFeatureText(words, 'sweep', 'branch', { seed: String(seed), find: condition })
    openBranch(app, run.document, name, { position })
  }
  return (
    <div className="stack">
      <h3>{words.t('seed', { seed: String(seed) })}</h3>
      {varied ? <p>{varied}</p> : null}
      <p>{recordSentence(words, record)}</p>
      <p className="muted">
        {words.t('moment', { n: position.ordinal + 1, count: recordCount, s: words.seconds(position.at) })}
        {hitGroup.runs > 1 ? ` · ${words.t('others', { count: hitGroup.runs - 1 })}` : ''}
      </p>
      <p className="flex-wrap">
        <Button onClick={open} aria-label={words.t('openOf', { seed: String(seed) })}>
          {words.t('open')}
        </Button>
        {canShrink ? (
          <Button onClick={() => void shrinkHit(app, seed)} aria-label={words.t('shrinkOf', { seed: String(seed) })}>
            {words.t('shrink')}
          </Button>
        ) : null}
        <CopyLink key={shrinkState?.state} run={run} seed={seed} />
      </p>
      {shrinkState ? <output className="muted">{shrinkStatusText(words, shrinkState)}</output> : null}
    </div>
  )
}

export function HitGroups(): ReactNode {
  const { t } = useWords('sweep')
  const search = useStore(searchStore)
  const hitGroups = search.found?.hitGroups ?? []
  const shown = hitGroups.slice(0, MAX_SHOWN_GROUPS).flatMap((hitGroup) => {
    const run = representativeRun(search, hitGroup)
    return run ? [{ hitGroup, run }] : []
  })
  const omittedCount = hitGroups.length - MAX_SHOWN_GROUPS
  const thumbnails = useThumbnails(shown.map(({ run }) => run))
  if (shown.length === 0) return null
  return (
    <section className="stack" aria-label={t('list')}>
      <h3>{t('list')}</h3>
      <ul className="stack">
        {shown.map(({ hitGroup, run }) => (
          <li key={hitGroup.hit.seed} className={styles.card}>
            <Picture moment={thumbnails.get(run.hit)} />
            <HitDetails hitGroup={hitGroup} run={run} />
          </li>
        ))}
      </ul>
      {omittedCount > 0 ? <p className="muted">{t('more', { count: omittedCount })}</p> : null}
    </section>
  )
}
