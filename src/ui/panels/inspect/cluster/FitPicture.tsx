/** Draws one waiting instance of an app or framework (`owner`), and the agents that come closest to fitting it. */
import { parseAmounts } from '#narration/cluster/amounts.ts'
import type { Owner } from '#facts/trace/owners.ts'
import type { TraceMoment } from '#facts/trace/moment.ts'
import type { Explanation } from '#model/explanation.ts'
import type { ReactNode } from 'react'
import { cardsScene } from './cards.ts'
import styles from './cluster.module.css'
import { clusterModel } from './model.ts'
import { SceneView } from './SceneView.tsx'
import { useSceneContext } from './useCluster.ts'

const MAX_AGENTS = 4
const NOTHING_HIGHLIGHTED = { owner: null, task: null, agent: null }

interface FitPictureProps {
  readonly moment: TraceMoment
  readonly owner: Owner
  /** `asks` is what one instance needs, such as `cpus:1;mem:256`. `agents` says how it fits on each, the best first. */
  readonly fit: Pick<Explanation, 'asks' | 'agents'> & Partial<Pick<Explanation, 'why' | 'facts'>>
}

export function FitPicture({ moment, owner, fit: explanation }: FitPictureProps): ReactNode {
  const { asks: neededResourcesText, agents: candidates, why = null, facts = {} } = explanation
  const sceneContext = { ...useSceneContext(), highlight: NOTHING_HIGHLIGHTED }
  const { t } = sceneContext.words
  if (neededResourcesText === '' || candidates.length === 0) return null
  const cluster = clusterModel(moment, /* selected */ null)
  const closestIds = new Set(candidates.slice(0, MAX_AGENTS).map(({ agent }) => agent))
  const shownAgents = cluster.agents.filter(({ id }) => closestIds.has(id))
  // We reuse the cluster panel's drawing (a scene with one card per agent), for just these agents and one instance.
  const reducedCluster = {
    ...cluster,
    agents: shownAgents,
    waiting: [{ owner, count: 1, need: parseAmounts(neededResourcesText) }],
    moreWaiting: 0,
    fit: { owner, candidates, why, facts }, // Makes each card show how the instance fits.
  }
  const layout = (width: number) => {
    const scene = cardsScene({ ...reducedCluster, ...sceneContext, width })
    return { ...scene, boxes: scene.boxes.map((box) => ({ ...box, target: undefined })) } // Nothing is clickable.
  }
  const hiddenAgentCount = cluster.agents.length - shownAgents.length
  return (
    <div className={styles.fit}>
      <SceneView label={t('fit.title')} layout={layout} />
      {hiddenAgentCount > 0 ? <p>{t('moreAgents', { count: hiddenAgentCount })}</p> : null}
    </div>
  )
}
