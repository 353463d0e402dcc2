/** Draws one waiting instance of an app or framework (`owner`), and the agents that come closest to fitting it. */
import { parseAmounts } from '#derive/cluster/amounts.ts'
import type { Owner } from '#derive/trace/owners.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { Explanation } from '#model/explanation.ts'
import type { ReactNode } from 'react'
import { cardsScene } from './cards.ts'
import styles from './cluster.module.css'
import { clusterModel } from './model.ts'
import { SceneView } from './SceneView.tsx'
import { useSceneContext } from './useCluster.ts'

const MAX_AGENTS = 4

/** `asks`: the resources of one instance. `agents`: how it would fit on each agent, the best fit first. */
type Fit = Pick<Explanation, 'asks' | 'agents'>

export function FitPicture({ moment, owner, fit }: { moment: TraceMoment; owner: Owner; fit: Fit }): ReactNode {
  const { asks, agents: candidates } = fit
  const style = { ...useSceneContext(), highlight: { owner: null, task: null, agent: null } }
  const { t } = style.words
  if (asks === '' || candidates.length === 0) return null
  const whole = clusterModel(moment, /* selected */ null)
  const nearest = new Set(candidates.slice(0, MAX_AGENTS).map(({ agent }) => agent))
  const agents = whole.agents.filter(({ id }) => nearest.has(id))
  const waiting = [{ owner, count: 1, need: parseAmounts(asks) }]
  const layout = (width: number) => {
    const scene = cardsScene({ ...whole, ...style, width, agents, waiting, moreWaiting: 0, fit: { owner, candidates } })
    return { ...scene, boxes: scene.boxes.map((box) => ({ ...box, target: undefined })) } // Nothing is clickable.
  }
  const more = whole.agents.length - agents.length
  return (
    <div className={styles.fit}>
      <SceneView label={t('fit.title')} layout={layout} />
      {more > 0 ? <p>{t('moreAgents', { count: more })}</p> : null}
    </div>
  )
}
