/**
 * The Overview lists a run as chapters: a cause, usually an action of the user or the scenario, with its consequences.
 * While a trace is read, this file remembers the chapters that are still collecting messages, such as the order that
 * follows a request to drain. The causes of outages and returns come from the history (`causeChapters.ts`).
 */
import { agentOf, baseComponentOf } from '#model/roles.ts'
import type { Scan } from './scan.ts'
import type { ActionBody } from '#facts/history/types.ts'
import type { ChapterLog } from './types.ts'

/** The two kinds of components that register with the master. */
export type MemberKind = 'agent' | 'framework'

/** A program on the network. A link connects two of them. */
interface Host {
  readonly kind: MemberKind | 'master' | 'client'
  readonly id: string
}

/** `member` is for an agent or a framework that joins or leaves without a single action to explain it. */
type PartKind = 'member' | 'link' | 'operatorCall'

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

export class LatestChapters {
  /** The chapter of the latest action of any kind. */
  actionChapter: ChapterLog | null = null
  /** The latest cluster event, or action that was not refused. It gets side effects, such as a rescinded offer. */
  sideEffectChapter: ChapterLog | null = null
  /** The latest change of a role's weight or quota. */
  roleChangeChapter: ChapterLog | null = null
  /** The latest chapter in which agents or frameworks joined without an action. */
  joinChapter: ChapterLog | null = null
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
}
