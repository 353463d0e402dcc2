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

/** An agent counts as two parts: `operatorCall` for calls such as a drain, and `agent` for its outages. */
type PartKind = LinkEnd['kind'] | 'link' | 'operatorCall'

/** Where a simulated component runs: the allocator in the master, an executor on its agent, and so on. */
export function hostOfComponent(scan: Scan, component: string): LinkEnd {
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
  /** The latest cluster event, or action that was not refused. It gets side effects, such as a rescinded offer. */
  sideEffectChapter: ChapterLog | null = null
  /** The latest action on the master, such as a crash or a restart. */
  masterChapter: ChapterLog | null = null
  /** The latest change of a role's weight or quota. */
  roleChangeChapter: ChapterLog | null = null
  /** The latest chapter in which agents or frameworks joined without an action. */
  joinChapter: ChapterLog | null = null
  /** The chapter in which an agent last came back from an outage. */
  agentReturnChapter: ChapterLog | null = null
  /** By framework: the chapter of an action that waits for an offer, to answer it by hand. */
  readonly manualAnswerChapters = new Map<string, ChapterLog>()
  /** By call type and framework: the chapter that collects a real scheduler's ACKNOWLEDGE or DECLINE calls. */
  readonly routineCallChapters = new Map<string, ChapterLog>()
  /** The actions that wait for messages to lose, repeat or delay. */
  readonly messageFaults: { readonly chapter: ChapterLog; readonly action: ActionBody; messagesLeft: number }[] = []
  private readonly chaptersByPart = new Map<string, ChapterLog>()

  setChapterAbout(kind: PartKind, id: string, chapter: ChapterLog): void {
    this.chaptersByPart.set(`${kind}:${id}`, chapter)
  }

  chapterAbout(kind: PartKind, id: string): ChapterLog | null {
    return this.chaptersByPart.get(`${kind}:${id}`) ?? null
  }

  /** What happens between the master and an agent or a framework may be due to either side: the newer chapter wins. */
  chapterAboutMasterOrMember(kind: MemberKind, id: string): ChapterLog | null {
    return newestOf(this.chapterAbout(kind, id), this.masterChapter)
  }
}
