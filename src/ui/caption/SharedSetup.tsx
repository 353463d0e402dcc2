/** The hosts, the changed settings and the sender's actions of a shared run. They collapse if the answer needs the room. */
import type { Words } from '#content/locales/words.ts'
import { hostOf, isSameButForHost } from '#narration/cluster/hostGroups.ts'
import { cpusAndMemoryText } from '#narration/text/amounts.ts'
import { scalarMilli } from '#model/resources/arithmetic.ts'
import type { Action, Scenario } from '#model/scenario/types.ts'
import { actionTimes } from '#store/playback/recap.ts'
import { type ReactNode, useLayoutEffect, useRef } from 'react'
import { actionLabel, hostsActionLabel } from '../acting/actionLabel.ts'
import { ChangedSettings } from '../shell/lazyComponents.tsx'
import { useBranch, useSessionShallow, useWords } from '../widgets/context.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import { useSize } from '../widgets/useSize.ts'
import styles from './sharedSetup.module.css'

function hostsText(words: Words, { agents }: Scenario): string {
  const sizes = agents.map(({ resources }) =>
    cpusAndMemoryText(words, scalarMilli(resources, 'cpus') / 1000, scalarMilli(resources, 'mem') / 1000),
  )
  const hosts = words.with('share').t('shared.hosts', { count: agents.length })
  return new Set(sizes).size === 1 ? `${hosts} × ${sizes[0]}` : hosts
}

/** One label for all actions of a millisecond, such as "Power off rack a". */
function labelAt(words: Words, scenario: Scenario, at: number): string {
  const actions = scenario.actions.filter(({ atMs }) => atMs === at)
  const [first, ...others] = actions as [Action, ...Action[]]
  const what = actionLabel(words, first, scenario)
  if (others.length === 0) return what
  const hosts = actions.flatMap((action) => hostOf(scenario, action) ?? [])
  return hosts.length > 1 && others.every((other) => isSameButForHost(scenario, other, first))
    ? hostsActionLabel(words, first, { scenario, at }, hosts)
    : words.with('share').t('shared.andMore', { what, count: others.length })
}

/** Whether the caption's box ends above the last line of its text. The suggestions below that text may scroll. */
function isAnswerCut(box: Element | null): boolean {
  const answer = box?.querySelector('[data-caption] > [aria-live]')
  const view = box?.querySelector('[data-caption-view]')
  return Boolean(answer && view && answer.getBoundingClientRect().bottom > view.getBoundingClientRect().bottom)
}

export function SharedSetup({ isCut }: { readonly isCut: boolean }): ReactNode {
  const words = useWords('share')
  const scenario = useBranch((branch) => branch.scenario)
  const times = useSessionShallow(actionTimes)
  const details = useRef<HTMLDetailsElement>(null)
  const { height } = useSize(details)
  const isChosen = useRef(false)
  useLayoutEffect(() => {
    const element = details.current
    if (isCut && height > 0 && element && !isChosen.current && isAnswerCut(element.closest('[data-words]')))
      element.open = false
  }, [isCut, height])
  return (
    <details ref={details} className={styles.setup} open data-shared-setup>
      <summary onClick={() => (isChosen.current = true)}>{words.t('shared.setup')}</summary>
      <div>
        <p>
          {hostsText(words, scenario)}
          <ChangedSettings />
        </p>
        <ol>
          {times.map((at) => (
            <li key={at}>
              <Unbroken text={labelAt(words, scenario, at)} />
            </li>
          ))}
        </ol>
      </div>
    </details>
  )
}
