/** Handles the v0 scheduler driver's connection to the master: subscribing with backoff, disconnection and teardown. */
import { nextInt } from '#base/rng.ts'
import { type Effects } from '../../kernel/definition.ts'
import { MASTER } from '../detector.ts'
import { callBack, type DriverApi, on } from './data.ts'

/** MESOS_REGISTRATION_BACKOFF_FACTOR. Source: sched/constants.hpp. */
const BACKOFF_FACTOR_MS = 2000
/** REGISTRATION_RETRY_INTERVAL_MAX. Source: sched/constants.hpp. */
export const BACKOFF_CAP_MS = 60_000

/** Sends SUBSCRIBE, and retries with randomized exponential backoff. Source: sched.cpp, doReliableRegistration. */
function subscribe(api: DriverApi): void {
  const { data } = api
  if (data.isStopping) return
  const { info, suppressedRoles, offerConstraintsField, failover } = data
  api.send(MASTER, 'SUBSCRIBE', { frameworkInfo: info, suppressedRoles, ...offerConstraintsField, force: failover })
  const failoverMs = info.failoverTimeout * 1000
  // Waits at most a tenth of the failover timeout, so that several attempts are made before it expires.
  // With a limit of 0 ms, the retries would keep virtual time from advancing.
  const limitMs = failoverMs > 0 ? Math.max(1, Math.floor(failoverMs / 10)) : Infinity
  const bound = Math.min(data.backoffMs, limitMs)
  api.startTimer('subscribeBackoff', nextInt(api.rng, 0, bound))
  data.backoffMs = Math.min(bound * 2, BACKOFF_CAP_MS)
}

function connected(api: DriverApi, id: string): void {
  api.data.info = { ...api.data.info, id }
  api.data.failover = false
  if (api.data.updateAfterRegistration) sendUpdateFramework(api)
}

export function sendUpdateFramework(api: DriverApi): void {
  const { info, suppressedRoles, offerConstraintsField } = api.data
  api.data.updateAfterRegistration = false
  api.send(MASTER, 'UPDATE_FRAMEWORK', {
    frameworkId: frameworkIdOf(api),
    frameworkInfo: info,
    suppressedRoles,
    ...offerConstraintsField,
  })
}

export function frameworkIdOf(api: DriverApi): string {
  return api.data.info.id ?? ''
}

export const CONNECTION_EFFECTS = {
  /** Links to the new leader and resets the backoff. */
  linkMaster: (api) => {
    api.cancelTimer('zkSessionTimeout')
    api.link(MASTER)
    api.data.backoffMs = BACKOFF_FACTOR_MS
  },
  subscribe,
  registered: on('FrameworkRegisteredMessage', (api, { body: { frameworkId, masterInfo } }) => {
    connected(api, frameworkId)
    callBack(api, 'registered', { frameworkId, masterInfo })
  }),
  reregistered: on('FrameworkReregisteredMessage', (api, { body: { frameworkId, masterInfo } }) => {
    connected(api, frameworkId)
    callBack(api, 'reregistered', { masterInfo })
  }),
  /** Saved offers and addresses of the lost master are kept, as in Mesos; launches on them fail anyway. */
  disconnected: (api) => {
    api.data.isStopping = api.data.input.stopsWhenDisconnected === true
    callBack(api, 'disconnected', {})
  },
  teardown: (api) => api.send(MASTER, 'TEARDOWN', { frameworkId: frameworkIdOf(api) }),
  deactivate: (api) => api.send(MASTER, 'DeactivateFrameworkMessage', { frameworkId: frameworkIdOf(api) }),
} satisfies Effects<DriverApi>
