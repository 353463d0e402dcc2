/** The opening page's offers to continue with a stored run, or with the live cluster. */
import { watchClusterUse } from '#store/live/clusterUse.ts'
import { mayHaveWorkspaces } from '#store/persistence/workspaceKeys.ts'
import { STORES_WORK } from '#store/standalone.ts'
import { find } from '../controls.ts'
import { listRecentRuns } from './recentRuns.ts'

const reveal = (host: HTMLElement, name: string): void => find(host, `[data-do="${name}"]`).removeAttribute('hidden')

export async function offerRecentRuns(host: HTMLElement): Promise<void> {
  if (!STORES_WORK || !mayHaveWorkspaces(() => localStorage)) return
  if (!(await listRecentRuns(host).catch(() => false))) reveal(host, 'latestRun')
}

/** `showLive` opens the live cluster. Returns a function that stops listening to the server. */
export function offerToResume(host: HTMLElement, showLive: () => void): () => void {
  void offerRecentRuns(host)
  return watchClusterUse(() => reveal(host, 'liveCluster'), showLive)
}
