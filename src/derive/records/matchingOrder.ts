/**
 * Marathon matches the offers of a message one by one, and records its apps only afterwards. The order of its calls to
 * the driver shows which offers it declined while an app still had an instance to place.
 */
import { appOfId } from '#model/taskOwner.ts'
import { answeredOffer, workIdsIn } from '#model/trace/messageParts.ts'
import { RECORD } from '#model/trace/records.ts'
import type { TraceMoment } from '../trace/moment.ts'
import { frameworkOf } from './cargo.ts'
import { runIndex } from './runIndex.ts'

/** The driver passes a call on to the master well within this time. */
const MAX_CALL_AGE_MS = 100

/** The ids of the offers that a framework has just declined, before it launched an app's latest instance. */
export function offersDeclinedBeforeLaunch(moment: TraceMoment, framework: string, app: string): ReadonlySet<string> {
  const { trace, scenario, ordinal, at } = moment
  const run = runIndex(trace, scenario)
  const isCall = (i: number, name: string): boolean =>
    trace.type[i] === RECORD.sent && trace.nameAt(i) === name && frameworkOf(run, i) === framework
  const launchesApp = (i: number): boolean =>
    isCall(i, 'acceptOffers') && workIdsIn(trace, i).some((id) => appOfId(id, trace) === app)
  const oldest = trace.ordinalAt(at - MAX_CALL_AGE_MS)
  let launch = ordinal
  while (launch > oldest && !launchesApp(launch)) launch -= 1
  const declined = new Set<string>()
  if (launch === oldest) return declined
  for (let i = launch; i > oldest && trace.at[i] === trace.at[launch]; i -= 1)
    if (isCall(i, 'declineOffer')) declined.add(answeredOffer(trace, i) ?? '')
  return declined
}
