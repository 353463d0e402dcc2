/** The opening page's offers to continue with the latest stored run, or with the live cluster. */
import { watchClusterUse } from '#store/live/clusterUse.ts'
import { mayHaveWorkspaces } from '#store/persistence/workspaceKeys.ts'
import { STORES_WORK } from '#store/standalone.ts'
import { find } from '../controls.ts'

/** `showLive` opens the live cluster. Returns a function that stops listening to the server. */
export function offerToResume(host: HTMLElement, showLive: () => void): () => void {
  const reveal = (name: string): void => find(host, `[data-do="${name}"]`).removeAttribute('hidden')
  if (STORES_WORK && mayHaveWorkspaces(() => localStorage)) reveal('latestRun')
  return watchClusterUse(() => reveal('liveCluster'), showLive)
}
