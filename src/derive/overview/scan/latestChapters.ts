/**
 * The Overview lists a run as chapters: a cause, usually an action of the user or the scenario, with its consequences.
 * While a trace is read, this file remembers the latest chapter about each part of the cluster. That chapter gets the
 * part's later events: "agent-1 is unreachable" goes to "Crash agent-1", although over a minute lies between them.
 */
import { agentOf, baseComponentOf } from '#model/roles.ts'
import type { Scan } from './scan.ts'
import type { ActionBody, ChapterLog } from './types.ts'

/** The two kinds of components that register with the master. */
export type MemberKind = 'agent' | 'framework'

/** A program on the network. A link connects two of them. */
interface Host {
  readonly kind: MemberKind | 'master' | 'client'
  readonly id: string
}

/** An agent counts as two parts: `operatorCall` for calls such as a drain, and `agent` for its outages. */
type PartKind = Host['kind'] | 'link' | 'operatorCall'

/** Where a component runs: the allocator and the agents' observers in the master, an executor on its agent. */
export function hostOfComponent(scan: Scan, component: string): Host {
  const componentKind = scan.role(component)
  if (componentKind === 'master' || componentKind === 'allocator' || componentKind === 'observer')
    return { kind: 'master', id: 'master' }
  if (componentKind === 'scheduler' || componentKind === 'driver')
    return { kind: 'framework', id: baseComponentOf(component) }
  if (componentKind === 'client') return { kind: 'client', id: 'client' }
  return { kind: 'agent', id: agentOf(component) ?? component }
}

/** The id of a link, such as `agent:agent-1 master:master`. Sorting makes it the same for both directions. */
export function linkIdOf(...ends: readonly Host[]): string {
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
  /** By framework: the chapter in which the user has chosen the scheduler's answer to its next offer. */
  readonly manualAnswerChapters = new Map<string, ChapterLog>()
  /** By call type and framework: the chapter for the ACKNOWLEDGEs or DECLINEs of an external (real) scheduler. */
  readonly routineCallChapters = new Map<string, ChapterLog>()
  /** The actions that drop, duplicate or delay the next `messagesLeft` matching messages. */
  readonly messageFaults: { readonly chapter: ChapterLog; readonly action: ActionBody; messagesLeft: number }[] = []
  /** The chapters of all actions that lose messages. */
  readonly lossChapters: ChapterLog[] = []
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
