/** The open card of an agent: what can be done to it now, what it has from its start, and its tasks. */
import { agentViews } from '#narration/cluster/agents.ts'
import { tasksOn } from '#narration/cluster/tasks.ts'
import { findAgent } from '#model/scenario/agentEdits.ts'
import { type ActionDraft, clusterStatusAt, noEffectReason } from '#store/session/possible.ts'
import { type ReactNode, useEffect, useMemo, useRef } from 'react'
import { componentActionMenu } from '../../../acting/actionMenus.ts'
import { AgentFields } from '../../../editing/AgentFields.tsx'
import { removeAgent } from '../../../editing/removals.ts'
import { useDocument } from '../../../editing/useDocument.ts'
import { Button, IconButton } from '../../../widgets/Button.tsx'
import { useApp, useWords } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { shortTaskId } from '../../../widgets/names.ts'
import { useIsLive } from '../../../widgets/useIsLive.ts'
import { useSize } from '../../../widgets/useSize.ts'
import styles from './cluster.module.css'
import { Actions } from './Selected.tsx'
import { useSceneContext } from './useCluster.ts'
import { blockStyle } from '../../../theme/fills.ts'

const MAX_LISTED_TASKS = 60

function AgentActions({ id }: { readonly id: string }): ReactNode {
  const app = useApp()
  const { words } = useSceneContext()
  const moment = useShownMoment()
  // The box never shrinks, so that the steppers below it stay under the pointer.
  const box = useRef<HTMLDivElement>(null)
  const { height } = useSize(box)
  const status = clusterStatusAt(moment)
  const between = ['master', id] as const
  const isRunning = !status.down.has(id) && !status.gone.has(id)
  const whileRunning: ActionDraft[] = [
    { do: 'cutLink', between },
    { do: 'drainAgent', agent: id },
  ]
  const actions: ActionDraft[] = [
    { do: 'restartAgent', agent: id },
    { do: 'powerOff', agent: id },
    { do: 'healLink', between },
    ...(isRunning ? whileRunning : []),
    { do: 'reactivateAgent', agent: id },
  ]
  return (
    <div ref={box} className={styles.agentActions} style={{ minHeight: height }}>
      {status.agents.includes(id) ? (
        <Actions
          actions={actions.filter((action) => noEffectReason(action, status) === null)}
          menu={() => componentActionMenu(app, words, id)}
        />
      ) : null}
      <IconButton icon="cross" label={words.t('selected.clear')} onClick={app.highlight.clear} />
    </div>
  )
}

function AgentTasks({ id }: { readonly id: string }): ReactNode {
  const app = useApp()
  const { words, color } = useSceneContext()
  const moment = useShownMoment()
  const agent = agentViews(moment).find((candidate) => candidate.id === id)
  const tasks = agent ? tasksOn(moment, agent) : []
  return (
    <p className={styles.legend}>
      {tasks.slice(0, MAX_LISTED_TASKS).map((task) => (
        <button
          key={`${task.owner.framework} ${task.id}`}
          type="button"

          onClick={() => app.highlight.toggleTask(task.id, task.owner)}
        >
          <i style={blockStyle(color(task.owner))} />
          {shortTaskId(task.id)}
        </button>
      ))}
      {tasks.length > MAX_LISTED_TASKS ? words.t('legend.more', { count: tasks.length - MAX_LISTED_TASKS }) : null}
    </p>
  )
}

/** Shows the whole card if it fits, and otherwise its top. The name is drawn in the cluster's picture, after any tile. */
function scrollToCard(editor: HTMLElement | null): void {
  const heads = editor?.closest('[data-column]')?.querySelectorAll('[data-agent][data-selected]') ?? []
  for (const part of [editor, [...heads].at(-1)]) part?.scrollIntoView({ block: 'nearest' })
}

export function AgentEditor({ id }: { readonly id: string }): ReactNode {
  const app = useApp()
  const words = useWords('editing')
  const element = useRef<HTMLElement>(null)
  const document = useDocument()
  const isLive = useIsLive()
  const found = useMemo(() => findAgent(document, id), [document, id])
  // Undo may take the agent away.
  useEffect(() => (found ? undefined : app.highlight.clear()), [found, app])
  useEffect(() => {
    const frame = requestAnimationFrame(() => scrollToCard(element.current))
    return () => cancelAnimationFrame(frame)
  }, [])
  if (!found) return null
  const { agent, startsAtMs } = found
  return (
    <section ref={element} className={styles.agentEditor} aria-label={id} data-agent-editor={id}>
      <AgentActions id={id} />
      <header>
        <h3>{startsAtMs > 0 ? words.t('from', { s: words.number(startsAtMs / 1000, 1) }) : words.t('fromStart')}</h3>
      </header>
      <AgentFields agent={agent}>
        <Button variant="link" onClick={() => removeAgent(app, words, id)}>
          {words.t('removeAgent')}
        </Button>
      </AgentFields>
      {isLive ? <p className="muted">{words.t('opensBranch')}</p> : null}
      <AgentTasks id={id} />
    </section>
  )
}
