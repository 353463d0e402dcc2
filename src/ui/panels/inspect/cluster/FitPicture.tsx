/** The cluster picture in a dialog: the agents that come closest to fitting one more instance, and that instance. */
import { parseAmounts } from '#derive/cluster/amounts.ts'
import type { Owner } from '#derive/trace/owners.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import type { AgentCapacity } from '#model/explanation.ts'
import type { ReactNode } from 'react'
import { cardsScene } from './cards.ts'
import styles from './cluster.module.css'
import { type ClusterModel, clusterModel } from './model.ts'
import { SceneView } from './SceneView.tsx'
import { useSceneContext } from './useCluster.ts'

const MAX_AGENTS = 4

interface FitPictureProps {
  readonly moment: TraceMoment
  readonly owner: Owner
  /** Resources of one instance, in the text format of Mesos. */
  readonly asks: string
  /** The best fit first. */
  readonly candidates: readonly AgentCapacity[]
}

export function FitPicture({ moment, owner, asks, candidates }: FitPictureProps): ReactNode {
  const style = { ...useSceneContext(), highlight: { owner: null, task: null, agent: null } }
  const { t } = style.words
  if (asks === '' || candidates.length === 0) return null
  const whole = clusterModel(moment, null)
  const nearest = new Set(candidates.slice(0, MAX_AGENTS).map(({ agent }) => agent))
  const model: ClusterModel = {
    ...whole,
    agents: whole.agents.filter(({ id }) => nearest.has(id)),
    waiting: [{ owner, count: 1, need: parseAmounts(asks) }],
    moreWaiting: 0,
    fit: { owner, candidates },
  }
  const layout = (width: number) => {
    const scene = cardsScene(model, { ...style, width })
    return { ...scene, boxes: scene.boxes.map((box) => ({ ...box, target: undefined })) }
  }
  const more = whole.agents.length - model.agents.length
  return (
    <div className={styles.fit}>
      <SceneView label={t('fit.title')} layout={layout} />
      {more > 0 ? <p>{t('moreAgents', { count: more })}</p> : null}
    </div>
  )
}
