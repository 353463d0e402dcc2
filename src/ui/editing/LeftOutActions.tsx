/** Names the later actions that a new branch has left out, and offers to keep them. */
import { aimedAt, isSameButForHost, hostGroupName, hostOf } from '#narration/cluster/hostGroups.ts'
import { Phrases } from '#narration/text/phrases.ts'
import type { Action } from '#model/scenario/document.ts'
import type { Scenario } from '#model/scenario/types.ts'
import type { ReactNode } from 'react'
import { actionLabel } from '../acting/actionLabel.ts'
import { Button } from '../widgets/Button.tsx'
import { useApp, useBranch, useWords } from '../widgets/context.ts'
import { Unbroken } from '../widgets/Unbroken.tsx'
import styles from './editing.module.css'
import { keepLaterActions } from './keepLaterActions.ts'

/** The same action on several agents at one moment is one event. */
function eventsOf(scenario: Scenario, actions: readonly Action[]): readonly (readonly [Action, ...Action[]])[] {
  const events: [Action, ...Action[]][] = []
  for (const action of actions) {
    const last = events.at(-1)
    if (last && action.do !== 'addAgent' && isSameButForHost(scenario, action, last[0])) last.push(action)
    else events.push([action])
  }
  return events
}

export function LeftOutActions({ actions }: { readonly actions: readonly Action[] }): ReactNode {
  const [app, words] = [useApp(), useWords('editing')]
  const scenario = useBranch((branch) => branch.scenario)
  const earlier = useBranch((branch) => branch.document.actions)
  const [next, ...later] = eventsOf(scenario, actions)
  if (!next) return null
  const [phrases, at] = [new Phrases(words), next[0].atMs ?? 0]
  const hosts = next.flatMap((one) => hostOf(scenario, one) ?? [])
  const named = hosts.length > 1 ? aimedAt(next[0], hostGroupName(phrases, { scenario, at }, hosts).name) : next[0]
  const action = actionLabel(words, named, { actions: [...(earlier ?? []), ...actions] })
  const params = { action, at: phrases.timestamp(at), count: later.length }
  return (
    <p className={styles.leftOut} data-left-out>
      <span>
        <Unbroken text={words.t(later.length > 0 ? 'leftOut.several' : 'leftOut.one', params)} />
      </span>{' '}
      <Button variant="link" data-not-exported onClick={() => keepLaterActions(app)}>
        {words.t('leftOut.keep', { count: later.length + 1 })}
      </Button>
    </p>
  )
}
