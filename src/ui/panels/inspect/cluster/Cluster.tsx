/**
 * The cluster at the playback position: agents with their tasks as blocks, free and offered resources, and waiting
 * instances. A block has the colour of its owner, an app or framework. As the cluster grows, agents are drawn as cards,
 * then as small tiles, then in groups. A scene is such a drawing as a list of boxes and labels.
 */
import { reachableAgents } from '#derive/cluster/agents.ts'
import { ownerKey, type Owner } from '#derive/trace/owners.ts'
import { recordedStateAt } from '#derive/why/connections.ts'
import { amountText } from '#derive/text/amounts.ts'
import { isHighlighted } from '#store/session/highlight.ts'
import { groups, sum } from 'd3'
import { type CSSProperties, type ReactNode, useState } from 'react'
import { useApp, useOpenPanels } from '../../../widgets/context.ts'
import { useHidesCauses } from '../../../widgets/useHidesCauses.ts'
import { useChapterOwner, useShownMoment } from '../../../widgets/moment.ts'
import { cardsScene } from './cards.ts'
import styles from './cluster.module.css'
import { ownerName } from './clusterText.ts'
import { type ClusterModel, clusterModel, MIN_AGENTS_FOR_GROUPS, MIN_AGENTS_FOR_TILES } from './model.ts'
import type { Target } from './scene.ts'
import { SceneView } from './SceneView.tsx'
import { tilesScene } from './tiles.ts'
import { selectTarget, useSceneContext } from './useCluster.ts'

const MAX_IN_LEGEND = 12
/** A name of up to 5 letters needs a block of a fifth of the largest agent's CPUs; a longer one, more in proportion. */
const MIN_CPU_SHARE_FOR_LABEL = 0.2
const SHORT_NAME_LENGTH = 5

/** Returns the apps and frameworks that need a legend because their blocks may be too small for a label. */
function ownersNeedingLegend({ moment, agents, tasksOf, waiting }: ClusterModel): readonly Owner[] {
  // Groups of agents are coloured by framework.
  if (agents.length >= MIN_AGENTS_FOR_GROUPS)
    return moment.scenario.frameworks.map(({ id }) => ({ framework: id, app: null }))
  const maxAgentCpus = Math.max(...agents.map(({ total }) => total.cpus))
  // A waiting owner is named beside its colour already.
  const isTooNarrow = (cpus: number, owner: Owner): boolean =>
    !waiting.some((one) => ownerKey(one.owner) === ownerKey(owner)) &&
    cpus / maxAgentCpus < MIN_CPU_SHARE_FOR_LABEL * Math.max(1, ownerName(owner).length / SHORT_NAME_LENGTH)
  const isTiled = agents.length >= MIN_AGENTS_FOR_TILES // Tiles have no labels.
  const tasks = agents.flatMap(tasksOf).filter(({ amounts, owner }) => isTiled || isTooNarrow(amounts.cpus, owner))
  const mostTasksFirst = groups(tasks, ({ owner }) => ownerKey(owner)).sort(([, a], [, b]) => b.length - a.length)
  return mostTasksFirst.flatMap(([, ownedTasks]) => ownedTasks[0]?.owner ?? [])
}

function Legend({ model }: { readonly model: ClusterModel }): ReactNode {
  const { highlight: highlightStore } = useApp()
  const { words, color, highlight } = useSceneContext()
  const owners = ownersNeedingLegend(model)
  const shown = owners.slice(0, MAX_IN_LEGEND).toSorted((a, b) => (ownerKey(a) < ownerKey(b) ? -1 : 1))
  if (owners.length === 0) return null
  return (
    <p className={styles.legend}>
      {shown.map((owner) => (
        <button
          key={ownerKey(owner)}
          type="button"
          style={{ '--color': color(owner) } as CSSProperties}
          aria-pressed={isHighlighted(highlight.owner, owner)}
          onClick={() => highlightStore.toggleOwner(owner)}
        >
          {ownerName(owner)}
        </button>
      ))}
      {owners.length > MAX_IN_LEGEND ? words.t('legend.more', { count: owners.length - MAX_IN_LEGEND }) : null}
    </p>
  )
}

/** `agentEditor` opens in the card of the selected agent. */
export function Cluster({ agentEditor }: { readonly agentEditor?: ReactNode }): ReactNode {
  const { highlight: highlightStore } = useApp()
  const sceneContext = useSceneContext()
  const { words } = sceneContext
  const { t } = words
  const moment = useShownMoment()
  const playingOwner = useChapterOwner(moment)
  const [openGroup, setOpenGroup] = useState<string | null>(null)
  const focusedOwner = sceneContext.highlight.owner ?? playingOwner
  // The model's `fit` says, for each agent, whether a waiting instance of the focused owner fits there.
  const modelWithFit = clusterModel(moment, focusedOwner)
  // While a lesson asks why an app waits, hide the notes on whether it fits: they give the answer away.
  const model = useHidesCauses() ? { ...modelWithFit, fit: null } : modelWithFit
  const { agents } = model
  const showsAllNotes = useOpenPanels(({ lessonPanels }) => lessonPanels?.cluster === true && !lessonPanels.order)
  // The master's state machine has the empty state while the process is down.
  const isMasterDown = recordedStateAt(moment, 'master').state === ''
  const reachable = reachableAgents(agents)
  const [used, total] = [sum(reachable, (agent) => agent.used.cpus), sum(reachable, (agent) => agent.total.cpus)]
  const layout = (width: number) => {
    const view = { ...model, ...sceneContext, width, showsAllNotes }
    return agents.length < MIN_AGENTS_FOR_TILES ? cardsScene(view) : tilesScene(view, openGroup)
  }
  const onSelect = (target: Target): void => {
    if (target.kind === 'group') setOpenGroup(target.key === openGroup ? null : target.key)
    else selectTarget(highlightStore, target)
  }
  return (
    <section className={styles.section} aria-label={t('title')}>
      <header>
        <h2>{t('title')}</h2>
        <p>
          {reachable.length === 0
            ? t('noneInContact')
            : t('inUse', { used: words.number(used, 1), total: amountText(words, 'cpus', total) })}
        </p>
      </header>
      {isMasterDown ? <p data-trouble>{t('masterDown')}</p> : null}
      {agents.length === 0 ? <p>{t('noAgents')}</p> : null}
      {agents.length >= MIN_AGENTS_FOR_TILES ? <p>{t('tiles.key')}</p> : null}
      <SceneView
        label={t('agents', { count: agents.length })}
        layout={layout}
        onSelect={onSelect}
        inset={agentEditor ? { cardKey: `agent ${sceneContext.highlight.agent}`, content: agentEditor } : null}
      />
      <Legend model={model} />
    </section>
  )
}
