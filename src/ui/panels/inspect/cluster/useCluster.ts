/** Hooks of the cluster picture: its style, and what a click selects. */
import type { HighlightStore } from '#store/session/highlight.ts'
import { useWords } from '../../../widgets/context.ts'
import { useHighlight } from '../../../widgets/useHighlight.ts'
import { useOwnerColor } from '../../../widgets/useOwnerColor.ts'
import type { SceneLayoutContext } from './model.ts'
import type { Target } from './scene.ts'

export function useSceneContext(): Omit<SceneLayoutContext, 'width'> {
  return { words: useWords('cluster'), color: useOwnerColor(), highlight: useHighlight() }
}

export function selectTarget(highlight: HighlightStore, target: Target): void {
  if (target.kind === 'agent') highlight.toggleAgent(target.agent)
  else if (target.kind === 'task') highlight.toggleTask(target.task, target.owner)
  else if (target.kind === 'owner') highlight.toggleOwner(target.owner)
}
