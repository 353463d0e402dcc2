/** The cluster in a small window, as `strip.ts` lays it out. */
import type { ReactNode } from 'react'
import { useApp } from '../../../widgets/context.ts'
import { useArrivedMoment } from '../../../widgets/useMoment.ts'
import { useHidesCauses } from '../../../widgets/useHidesCauses.ts'
import { clusterModel } from './model.ts'
import type { Target } from './scene.ts'
import { SceneView } from './SceneView.tsx'
import { stripScene } from './strip.ts'
import { selectTarget, useSceneContext, useSubject } from './useCluster.ts'

/** A tap selects a task or an agent and opens the full cluster picture in the bottom sheet. */
export function ClusterStrip(): ReactNode {
  const { highlight, panels } = useApp()
  const context = useSceneContext()
  const moment = useArrivedMoment()
  const model = clusterModel(moment.now, useSubject(moment), useHidesCauses())
  const onSelect = (target: Target): void => {
    highlight.clear()
    selectTarget(highlight, target)
    panels.setState({ sheet: { tab: 'cluster', size: 'high' } })
  }
  const layout = (width: number) => stripScene({ ...model, ...context, width })
  return <SceneView label={context.words.t('strip.title')} layout={layout} onSelect={onSelect} />
}
