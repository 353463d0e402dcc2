/** Notices that say where the user's work is, after a navigation or a change of the address. */
import { isOwnRun, runTitle } from '../persistence/runTitle.ts'
import { currentBranch, type Session } from '../session/session.ts'
import { addRedoToBranch } from '../session/undo.ts'
import { STORES_WORK } from '../standalone.ts'
import { type Opener, openStoredWorkspace } from './opening.ts'

/** `before` is the session before the browser's Back or Forward. */
export function reportUndoneActions({ writer }: Opener, before: Session): void {
  if (before.lifetime.aborted || before.branchIds.length === 0) return
  // These notices describe the previous navigation.
  writer.set({
    notices: writer.session.notices.filter(({ key }) => key !== 'notice.leftBranch' && key !== 'notice.undone'),
  })
  const [left, shown] = [currentBranch(before), currentBranch(writer.session)]
  const count = (before.branches[shown.id]?.undo.length ?? 0) - shown.undo.length
  if (count > 0) {
    // What followed belonged to the undone action, so the next action need not create a branch to keep it.
    const { awaitedLinkOrdinal, cursor } = writer.session
    writer.setBranch(shown.id, { seen: Math.min(shown.seen, awaitedLinkOrdinal ?? cursor.ordinal) })
    writer.notify({ key: 'notice.undone', params: { count }, tone: 'info' })
  } else if (left.parent === shown.id) {
    addRedoToBranch(writer, left)
    writer.notify({ key: 'notice.leftBranch', params: { name: left.name }, tone: 'info' })
  }
}

/** Nobody copies the address of a saved web page, so it needs no notice. */
export function announcePrivateAddress({ writer }: Opener, { lifetime }: Session): void {
  if (STORES_WORK && !lifetime.aborted) writer.notify({ key: 'notice.keep.private', params: {}, tone: 'info' })
}

/** Points to the newest stored run besides the open one: in an empty playground, or after a link has replaced work. */
export async function offerLatestRun(opener: Opener): Promise<void> {
  const { writer, persistence } = opener
  if (writer.session.embed) return
  const { lifetime } = writer.session
  const workspaceStore = await persistence.workspaceStore()
  const runs = await workspaceStore.list()
  const { workspace, words } = writer.session
  const latest = runs.find((run) => run.id !== workspace && isOwnRun(run))
  if (!latest || !workspaceStore.isStoring || lifetime.aborted) return
  const name = runTitle(words, latest)
  const button = { label: 'notice.latestRun.open', run: () => void openStoredWorkspace(opener, latest.id) } as const
  writer.notify({ key: 'notice.latestRun', params: { name }, tone: 'info', button })
}
