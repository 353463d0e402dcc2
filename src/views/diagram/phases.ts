/** Gives each row of the Overview its phase, its colour and its block. All three follow from the row's kind. */
import { LAUNCH_STEP } from '#facts/trace/launchStep.ts'
import type { EventKind } from '#narration/chapters/scan/eventKinds.ts'
import { cargoOf } from '#facts/records/cargo.ts'
import { messageStyle } from '#facts/records/messageStyle.ts'
import type { RunIndex } from '#facts/records/runIndex.ts'
import type { DiagramRow, Phase } from './types.ts'

const KINDS_BY_PHASE: readonly (readonly [Phase, readonly EventKind[]])[] = [
  ['connect', ['find', 'subscribe', 'frameworkBack', 'register', 'reregister', 'agentBack', 'agentNew']],
  ['request', ['demand', 'member', 'refusal', 'revive', 'request']],
  ['offer', ['offer', 'shareComparison', 'offerTimeout', 'rescind']],
  ['decision', ['accept', 'decline', 'heldOffer', 'reserve', 'unreserve', 'suppress']],
  ['launch', ['launch', 'start', 'pull', 'fetch', 'download', 'handOver', 'daemonStarts']],
  ['status', ['status', 'report', 'resend', 'reconcile', 'confirm', 'unheard', 'poll', 'pollAnswer', 'failedAgain']],
  ['status', ['healthy', 'unhealthy', 'healthyUpdate', 'unhealthyUpdate', 'checkFails']],
]
const PHASE_BY_KIND = new Map(KINDS_BY_PHASE.flatMap(([phase, kinds]) => kinds.map((kind) => [kind, phase] as const)))

/** For the row of a single message. One that is not listed, such as an acknowledgement, continues the phase above it. */
const KIND_BY_CARGO = {
  request: 'action',
  offer: 'offer',
  accept: 'accept',
  decline: 'decline',
  launch: 'launch',
  status: 'status',
  kill: 'kill',
  report: 'reregister',
} as const satisfies Record<string, EventKind>

type RowStyle = Pick<DiagramRow, 'phase' | 'colorOwner' | 'block'>

function styleOf(run: RunIndex, { events, records, shape, hops, owner }: DiagramRow): RowStyle {
  const sent = hops.length > 0 ? records.find((record) => run.isSent(record)) : undefined
  const cargo = sent === undefined ? undefined : cargoOf(run, sent)
  const kind = events?.kind ?? (cargo && KIND_BY_CARGO[cargo])
  if (kind === undefined && shape === 'note') return { phase: 'other' }
  // A wait belongs to the phase that it interrupts.
  if (kind === undefined || kind === 'longWait' || kind === 'backoff' || shape === 'pause') return {}
  const isRequest = kind === 'action' && cargo === 'request' && run.to(sent as number).framework !== null
  const phase = isRequest ? 'request' : (PHASE_BY_KIND.get(kind) ?? 'other')
  if (sent === undefined) return { phase }
  if (kind === 'offer')
    return {
      phase,
      block: 'offer',
      colorOwner: hops[0]?.to === 'schedulers' ? null : messageStyle(run, sent).colorOwner,
    }
  const asksForTasks = isRequest && (hops[0]?.step === LAUNCH_STEP.request || run.messageTypeOf(sent).kind === 'launch')
  if (asksForTasks || kind === 'accept' || phase === 'launch') return { phase, block: 'task', colorOwner: owner }
  return { phase, colorOwner: isRequest || shape === 'status' ? owner : null }
}

const isNumberedStatus = ({ shape, hops }: DiagramRow): boolean =>
  shape === 'status' && hops.some(({ step }) => step !== null)

export function withPhases(run: RunIndex, rows: readonly DiagramRow[]): readonly DiagramRow[] {
  // The update of a passed check has only the last number, so it must not take over those of TASK_RUNNING.
  const numbered = rows.filter(isNumberedStatus)
  const newestStatus = numbered.findLast(({ events }) => events?.kind !== 'healthyUpdate') ?? numbered.at(-1)
  let phase: Phase = 'other'
  return rows.map((row) => {
    const style = styleOf(run, row)
    phase = style.phase ?? phase
    return { ...row, ...style, phase, hidesSteps: (row.hidesSteps || row !== newestStatus) && isNumberedStatus(row) }
  })
}

export const isOverviewRow = (row: DiagramRow | undefined): boolean => row?.phase !== undefined && !row.spans
