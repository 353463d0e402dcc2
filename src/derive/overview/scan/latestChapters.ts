/**
 * Remembers the latest Overview chapter about each part of the cluster while a trace is read. That chapter gets the
 * part's later events: "agent-1 is unreachable" goes to "Crash agent-1", although more than a minute lies between them.
 */
import { agentOf, baseComponentOf } from '#model/roles.ts'
import type { Scan } from './scan.ts'
import type { ActionBody, ChapterLog } from './types.ts'

/** The two kinds of components that register with the master. */
export type MemberKind = 'agent' | 'framework'

/** One end of a network link. */
interface LinkEnd {
  readonly kind: MemberKind | 'master' | 'client'
  readonly id: string
}

/** Where a simulated component runs: the allocator in the master, an executor on its agent, and so on. */
export function linkEndOf(scan: Scan, component: string): LinkEnd {
  const role = scan.role(component)
  if (role === 'master' || role === 'allocator' || role === 'observer') return { kind: 'master', id: 'master' }
  if (role === 'scheduler' || role === 'driver') return { kind: 'framework', id: baseComponentOf(component) }
  if (role === 'client') return { kind: 'client', id: 'client' }
  return { kind: 'agent', id: agentOf(component) ?? component }
}

/** The id of a link, such as `agent:agent-1 master:master`. Sorting makes it the same for both directions. */
export function linkIdOf(...ends: readonly LinkEnd[]): string {
  const names = ends.map(({ kind, id }) => `${kind}:${id}`)
  return names.sort().join(' ')
}

/** The chapter that began last. */
export function newestOf(...chapters: readonly (ChapterLog | null)[]): ChapterLog | null {
  let newest: ChapterLog | null = null
  for (const chapter of chapters)
    if (chapter && (!newest || chapter.firstOrdinal > newest.firstOrdinal)) newest = chapter
  return newest
}

export class LatestChapters {
  /** The chapter of the latest action of any kind. */
  actionChapter: ChapterLog | null = null
  /** The chapter that last got an action with an effect, or an event of the master, an agent or a framework. */
  sideEffectChapter: ChapterLog | null = null
  /** The latest action on the master, such as a crash or a restart. */
  masterChapter: ChapterLog | null = null
  /** The latest change of a role's weight or quota. */
  roleChangeChapter: ChapterLog | null = null
  /** The latest chapter in which agents or frameworks joined without an action. */
  joinChapter: ChapterLog | null = null
  /** The chapter in which an agent last came back from an outage. */
  agentReturnChapter: ChapterLog | null = null
  /** By framework: an action that answers an offer by hand, until that offer is made. */
  readonly manualAnswerChapters = new Map<string, ChapterLog>()
  /** By call type and framework: the chapter that collects an outside scheduler's routine calls. */
  readonly routineCalls = new Map<string, ChapterLog>()
  /** The actions that wait for messages to lose, repeat or delay. */
  readonly messageFaults: { readonly chapter: ChapterLog; readonly action: ActionBody; messagesLeft: number }[] = []
  private readonly byPart = new Map<string, ChapterLog>()

  setChapterAbout(kind: LinkEnd['kind'] | 'link' | 'operatorCall', id: string, chapter: ChapterLog): void {
    this.byPart.set(`${kind}:${id}`, chapter)
  }

  /** An operator's calls on an agent, such as a drain, are kept apart from the agent's outages. */
  chapterAbout(kind: MemberKind | 'link' | 'operatorCall', id: string): ChapterLog | null {
    return this.byPart.get(`${kind}:${id}`) ?? null
  }

  /** What happens between the master and an agent or a framework may be due to either side. */
  aboutMasterOr(kind: MemberKind, id: string): ChapterLog | null {
    return newestOf(this.chapterAbout(kind, id), this.masterChapter)
  }
}
