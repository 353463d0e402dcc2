/** The shared run's hosts, workloads, changed settings and actions. */
import { changedSettings } from '#features/whatIf/ui/changedSettings.ts'
import type { Words } from '#content/locales/words.ts'
import { hostOf, isSameButForHost } from '#narration/cluster/hostGroups.ts'
import { hostLines, type SetupLine, workloadLines } from '#views/panels/setup.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'
import { sharedSession } from '#store/links/reading.ts'
import { currentBranch, playbackMoment } from '#store/session/session.ts'
import { groups } from 'd3'
import { type ReactNode, useMemo } from 'react'
import { actionLabel, hostsActionLabel } from '../acting/actionLabel.ts'
import { useApp, useSession, useWords } from '../widgets/context.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import styles from './reader.module.css'

/** A longer list has the rest behind a disclosure. */
const MAX_LINES = 12

/** One label for the actions of a millisecond that differ only in their host, such as "Power off rack a". */
function labelsOf(words: Words, scenario: Scenario, actions: readonly Action[]): readonly string[] {
  const [first, ...others] = actions as [Action, ...Action[]]
  const hosts = actions.flatMap((action) => hostOf(scenario, action) ?? [])
  if (hosts.length > 1 && others.every((other) => isSameButForHost(scenario, other, first)))
    return [hostsActionLabel(words, first, { scenario, at: first.atMs }, hosts)]
  return actions.map((action) => actionLabel(words, action, scenario))
}

function actionLines(words: Words, scenario: Scenario): readonly SetupLine[] {
  return groups(scenario.actions, ({ atMs }) => atMs).flatMap(([atMs, actions]) =>
    labelsOf(words, scenario, actions).map((text) => ({ name: new Phrases(words).timestamp(atMs), text })),
  )
}

function Lines({ lines }: { readonly lines: readonly SetupLine[] }): ReactNode {
  return (
    <ul>
      {lines.map(({ name, text }, index) => (
        <li key={index}>
          {name ? <b>{name}</b> : null} <Unbroken text={text} />
        </li>
      ))}
    </ul>
  )
}

function Entry({ term, lines }: { readonly term: string; readonly lines: readonly SetupLine[] }): ReactNode {
  const { t } = useWords('reader')
  if (lines.length === 0) return null
  return (
    <>
      <dt>{term}</dt>
      <dd>
        <Lines lines={lines.slice(0, MAX_LINES)} />
        {lines.length > MAX_LINES ? (
          <details>
            <summary>{t('setup.more', { count: lines.length - MAX_LINES })}</summary>
            <Lines lines={lines.slice(MAX_LINES)} />
          </details>
        ) : null}
      </dd>
    </>
  )
}

export function Setup(): ReactNode {
  const { store } = useApp()
  const words = useWords()
  const { t } = words.with('reader')
  // A workload that is submitted after the shared moment is known once the run has been simulated that far.
  const seen = useSession(({ arrival, branches, playing }) => (playing ? -1 : branches[arrival?.branch ?? '']?.seen))
  const entries = useMemo(() => {
    const session = sharedSession(store.getState())
    const { scenario, document } = currentBranch(session)
    const settings = [...new Set(changedSettings(words.with('whatIf'), document))]
    const settingTexts = settings.length > 0 ? settings : [words.with('reader').t('setup.defaults')]
    return [
      ['setup.hosts', hostLines(words, scenario)],
      ['setup.workloads', workloadLines(words, playbackMoment(session))],
      ['setup.settings', settingTexts.map((text) => ({ name: '', text }))],
      ['setup.actions', actionLines(words, scenario)],
    ] as const
    // oxlint-disable-next-line react-hooks/exhaustive-deps -- the trace grows in place
  }, [store, words, seen])
  return (
    <section className={styles.setup} data-shared-setup>
      <h2>{t('setup')}</h2>
      <dl>
        {entries.map(([term, lines]) => (
          <Entry key={term} term={t(term)} lines={lines} />
        ))}
      </dl>
    </section>
  )
}
