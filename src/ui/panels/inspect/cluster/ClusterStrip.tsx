/** The cluster on a phone. A tap selects a task or an agent and opens the whole picture in the sheet. */
import type { ReactNode } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { useShownMoment } from '../../../widgets/moment.ts'
import { clusterModel } from './model.ts'
import type { Target } from './scene.ts'
import { SceneView } from './SceneView.tsx'
import { stripScene } from './strip.ts'
import { selectTarget, useSceneContext } from './useCluster.ts'

export function ClusterStrip(): ReactNode {
  const { highlight, panels } = useApp()
  const style = useSceneContext()
  const model = clusterModel(useShownMoment(), style.highlight.owner)
  const onSelect = (target: Target): void => {
    highlight.clear()
    selectTarget(highlight, target)
    panels.setState({ sheet: { tab: 'cluster', size: 'high' } })
  }
  const layout = (width: number) => stripScene({ ...model, ...style, width })
  return <SceneView label={style.words.t('strip.title')} layout={layout} onSelect={onSelect} />
}
