/** Names and states above the lanes of the Overview. A click on a name opens that lane's state chart. */
import { OVERVIEW_TEXTS } from '#content/locales/features/overview.ts'
import type { Say } from '#content/locales/words.ts'
import type { LaneId } from '#derive/overview/chapter.ts'
import { laneFacts, type LaneFacts } from '#derive/panels/laneFacts.ts'
import { openMachine } from '#store/session/machineChoice.ts'
import { currentBranch } from '#store/session/session.ts'
import type { ReactNode } from 'react'
import { useApp, useWords } from '../widgets/context.ts'
import { useMoment, usePast } from '../widgets/moment.ts'
import { frameworkName, stateText } from '../widgets/names.ts'
import { type OwnerColor, useOwnerColor } from '../widgets/useOwnerColor.ts'
import type { Lanes } from './lanes.ts'
import styles from './overview.module.css'
import { Term } from '../caption/Term.tsx'

type SayOverview = Say<typeof OVERVIEW_TEXTS.en>
type FixedLane = Exclude<LaneId, `framework:${string}`>

/** Role of a lane, which is its colour and its term in the glossary. */
const ROLES = { client: 'client', master: 'master', agents: 'agent', executors: 'executor' } as const

const frameworkOf = (lane: LaneId): string | null => /^framework:(.*)$/s.exec(lane)?.[1] ?? null

export function laneName(say: SayOverview, lane: LaneId): string {
  const framework = frameworkOf(lane)
  // The scheduler of a log has no name of its own.
  if (framework === 'scheduler') return say('lane.anyScheduler')
  return framework === null ? say(`lane.${lane as FixedLane}`) : frameworkName(framework)
}

function useDetail(facts: LaneFacts): (lane: LaneId) => string {
  const words = useWords(OVERVIEW_TEXTS)
  return (lane) => {
    if (facts.down.has(lane)) return words.t('state.down')
    if (lane === 'agents' && facts.agentsDown > 0) return words.t('lane.agents.down', { count: facts.agentsDown })
    if (lane === 'client') return words.t('lane.client.detail')
    if (lane === 'agents') return words.t('lane.agents.detail', { count: facts.agents })
    if (lane === 'executors') return words.t('lane.executors.detail', { count: facts.runningTasks })
    if (lane !== 'master') return words.t('lane.scheduler')
    return facts.master === null
      ? words.t('state.notStarted')
      : facts.master === ''
        ? words.t('state.down')
        : stateText(words, facts.master)
  }
}

interface HeadsProps {
  readonly lanes: Lanes
  readonly detailOf: (lane: LaneId) => string
  /** Absent for the lanes of a log, which has no scenario. */
  readonly colorOf?: OwnerColor
  readonly facts?: LaneFacts
  readonly onOpen?: (lane: LaneId) => void
}

export function Heads({ lanes, detailOf, colorOf, facts, onOpen }: HeadsProps): ReactNode {
  const say = useWords(OVERVIEW_TEXTS).t
  const shared = lanes.more > 0 ? lanes.ids.findLast((lane) => frameworkOf(lane) !== null) : undefined
  return (
    <ul className={styles.heads} aria-label={say('lanes')}>
      {lanes.ids.map((lane) => {
        const framework = frameworkOf(lane)
        const role = framework === null ? ROLES[lane as FixedLane] : 'scheduler'
        const color = framework === null ? `var(--lane-${role})` : colorOf?.({ framework, app: null })
        const down = facts?.down.has(lane) ? 'all' : lane === 'agents' && facts?.agentsDown ? 'some' : undefined
        return (
          <li key={lane} data-lane={lane} data-down={down}>
            <i style={{ background: down === 'all' ? 'var(--trouble)' : (color ?? 'var(--owner-7)') }} />
            <Term id={role} onClick={() => onOpen?.(lane)}>
              <b>{lane === shared ? say('lane.schedulers', { count: lanes.more + 1 }) : laneName(say, lane)}</b>
            </Term>
            <small>{detailOf(lane)}</small>
          </li>
        )
      })}
    </ul>
  )
}

export function useLaneFacts(): LaneFacts {
  const { store } = useApp()
  const { ordinal } = useMoment()
  usePast(ordinal)
  const branch = currentBranch(store.getState())
  return laneFacts(branch, Math.min(ordinal, branch.trace.count - 1))
}

export function LaneHeads({ lanes }: { readonly lanes: Lanes }): ReactNode {
  const facts = useLaneFacts()
  const colorOf = useOwnerColor()
  const detailOf = useDetail(facts)
  return <Heads {...{ lanes, detailOf, colorOf, facts }} onOpen={openMachine} />
}
