/** The source of random values that the fuzzer (`verification/fuzz`) gives to `draws.ts` to generate actions. */
import type { FrameworkDocument } from '../scenario/document.ts'

/** Some fields of an action or of a definition. */
export type Keys = Readonly<Record<string, unknown>>

/** Picks targets, mostly ones that exist at the time of the action. A method returns null if it has no candidate. */
export interface Chooser {
  /** Virtual time of the action, ms. */
  readonly atMs: number
  pick<T>(items: readonly T[]): T
  chance(percent: number): boolean
  /** Whole number in [low, high], both included. */
  integer(low: number, high: number): number
  framework(kind?: FrameworkDocument['kind']): { readonly framework: string } | null
  agent(): { readonly agent: string }
  app(): Keys
  appId(): string
  /** A task; `of` limits the choice to one framework. */
  task(of?: unknown): { readonly framework: string; readonly task: string } | null
  /** Id of an executor, `ID@AGENT`. */
  executor(): string | null
  process(): Keys
  processName(): string
  /** Two components or hosts. */
  linkEnds(): readonly [string, string]
  /** Ends of a link that an action of the scenario has cut. */
  cutEnds(): readonly [string, string] | null
  /** Keys `from` and `to`, and sometimes the `name` of a recently sent message. */
  messageRoute(): Keys | null
  /** Id of a message that is in flight or will be sent soon. */
  message(): string | null
}
