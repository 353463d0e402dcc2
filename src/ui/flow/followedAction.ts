/** Finds the action that the left column of Flow follows, and its result. */
import { getOrAdd } from '#base/collections.ts'
import type { Words } from '#content/locales/words.ts'
import {
  endsOfOpenTrouble,
  type FlowResult,
  outcomeOfAction,
  reportsBlockedApp,
  resultOfAction,
} from '#derive/flow/explain.ts'
import { historyOf } from '#derive/history/history.ts'
import { stepsUntil } from '#derive/history/steps.ts'
import type { UserAction } from '#derive/history/types.ts'
import { runIndex } from '#derive/records/runIndex.ts'
import type { TraceMoment } from '#derive/trace/moment.ts'
import { builtIn } from '#store/links/builtIn.ts'
import { isLive } from '#store/live/live.ts'
import { MAY_CHANGE_MS } from '#store/playback/targetSearch.ts'
import { currentBranch, type Session } from '#store/session/session.ts'
import { max } from 'd3'

/** By then, a request has had its first offers. */
const EARLY_RESULT_MS = 6000

/** The user's last action. The scenario's own actions count only until the user has acted. */
export function followedAction(now: TraceMoment, base: string | null) {
  const script = builtIn(base)?.actions ?? []
  const actions = stepsUntil(historyOf(now).actions, now.ordinal).filter(({ action }) => action.do !== 'call')
  const isScripted = ({ action, atMs }: UserAction): boolean =>
    script.some((one) => one.do === action.do && (one.atMs ?? 0) === atMs)
  const own = actions.findLast((action) => !isScripted(action))
  return { action: own ?? actions.at(-1), hasUserActed: own !== undefined }
}

/** Remembers the results of one action in one version of a run, because playback asks several times a second. */
export class ResultSearch {
  private outcome: number | null = null
  private searchedRevision = -1
  private isFinal = false
  private readonly results = new Map<number, FlowResult | null>()
  private readonly atMs: number
  private readonly isFault: boolean
  private readonly words: Words

  constructor(atMs: number, isFault: boolean, words: Words) {
    this.isFault = isFault
    this.atMs = atMs
    this.words = words
  }

  /** Null until playback has reached the result. It is renewed whenever a wait or a loss that it reports has ended. */
  resultAt(session: Session, cursor: number): FlowResult | null {
    const { trace, scenario, halted, simulatedUntilMs, revision } = currentBranch(session)
    if (!this.isFinal && revision !== this.searchedRevision) {
      const at = halted === null || isLive(session) ? simulatedUntilMs : Infinity
      this.outcome = outcomeOfAction({ trace, scenario, at }, this.words, this.atMs)
      this.isFinal = this.outcome !== null && at > (trace.at[this.outcome] as number) + MAY_CHANGE_MS
      this.searchedRevision = revision
    }
    const reached = (ordinal: number): FlowResult | null => {
      if (ordinal > cursor) return null
      return getOrAdd(this.results, ordinal, () =>
        resultOfAction(runIndex(trace, scenario), this.words, this.atMs, ordinal),
      )
    }
    const first = reached(this.outcome ?? Infinity)
    if (first) return reached(max(endsOfOpenTrouble(first).filter((end) => end <= cursor)) ?? Infinity) ?? first
    // The outcome of a wait that will end by itself is that end. Until then, the user needs its cause and its fixes.
    const earlyMs = this.atMs + EARLY_RESULT_MS
    const early = this.isFault || session.cursor.at <= earlyMs ? null : reached(trace.ordinalAt(earlyMs))
    return early && reportsBlockedApp(early) ? early : null
  }
}
