/**
 * Handles an offer: asks the launchers (one per app) in turn, stores each launch, then sends one ACCEPT or one DECLINE.
 * An `OfferRound` holds its unused resources and the operations so far. A launch or reservation costs a launch token.
 * Source: OfferMatcherManagerActor.scala, OfferProcessor.scala; docs/reference/marathon.md#matching-offers,
 * #answers-to-offers.
 */
import { shuffle } from '#base/rng.ts'
import { taskId } from '#model/marathon/ids.ts'
import type { Offer } from '#model/messages/objects.ts'
import { restoreLabels, undedicatedResources, withoutLabels } from '#model/reservations.ts'
import { subtractResources } from '#model/resources.ts'
import { declineFilters, type OfferAnswer, takeManualAnswer } from '../offerAnswers.ts'
import { toResources, resourceText } from '../resourceText.ts'
import { type LauncherEntry, type MarathonApi, type MarathonData, instanceMachineId, markAppChanged } from './data.ts'
import type { InstanceRecord, RunSpec, TaskRecord } from './store.ts'
import { restartDelay } from './backoff.ts'
import { type Fit, placementOf, type OfferRound, tryFit } from './fit.ts'
import { countUnusedOffer, countUsedOffer } from './funnel.ts'
import { forceExpunge } from './instances.ts'
import { refreshLauncher, requestOffersAgain } from './launcher.ts'
import {
  appsWithReservations,
  isResident,
  releaseOperations,
  reservationsToRelease,
  reserve,
  decideResidentOffer,
  type OfferDecision,
} from './resident.ts'
import { taskInfo } from './taskInfo.ts'
import { requestedResources } from './ports.ts'
import type { PodCode } from './podCode.ts'
import { noteLaunch, recordDecline } from './causes.ts'

/**
 * The driver's callback. `podCode` returns the functions for pods, which are loaded on demand.
 *
 * Launches restart their app's delay only after all offers are answered. Marathon matches the offers of a message in
 * parallel, and stores an offer's launches once it is matched to the end; until then, the rate limiter knows of none.
 */
export function resourceOffers(api: MarathonApi, offers: readonly Offer[], podCode: () => PodCode): void {
  const { maxParallelOffers, maxQueuedOffers } = api.data.spec.flags
  const { matched, overflow } = inOrderOfMatching(offers, maxParallelOffers, maxQueuedOffers)
  const launchers = [...api.data.launchers.values()].filter(({ scheduled }) => scheduled.size > 0)
  for (const { id } of overflow) {
    recordDecline(api, id, launchers)
    api.send(api.data.driver, 'declineOffer', { offerId: id, filters: {} })
  }
  const launchedSpecs = new Set<RunSpec>()
  for (const offer of matched) processOffer(api, offer, launchers, { podCode, launchedSpecs })
  for (const spec of launchedSpecs) {
    if (restartDelay(api.data, spec, api.now)) refreshLauncher(api, spec.app.id)
    requestOffersAgain(api, spec)
  }
}

/**
 * Orders offers for matching. `maxParallel` offers are matched at once; the waiting ones follow, newest first. Offers
 * beyond the queue's length are declined with a short filter, so that they are offered again soon.
 */
export function inOrderOfMatching(offers: readonly Offer[], maxParallel: number, maxQueued: number) {
  const waiting = offers.slice(maxParallel, maxParallel + maxQueued).toReversed()
  return { matched: [...offers.slice(0, maxParallel), ...waiting], overflow: offers.slice(maxParallel + maxQueued) }
}

/** Answers an offer. An ACCEPT has a filter of 0 s, so that the next allocation run offers the rest again. */
function processOffer(
  api: MarathonApi,
  offer: Offer,
  launchers: readonly LauncherEntry[],
  shared: Pick<OfferRound, 'podCode' | 'launchedSpecs'>,
): void {
  const { data } = api
  const rest = toResources(offer.resources)
  const placement = placementOf(api, offer)
  const round: OfferRound = {
    offer,
    placement,
    rest,
    operations: [],
    decisions: 0,
    justReserved: new Set(),
    mismatches: new Map(),
    ...shared,
  }
  const manualAnswer = takeManualAnswer(data.manualAnswers, offer.hostname)
  const isUsedForRelease = releaseReservations(api, round)
  if (!isUsedForRelease) {
    if (manualAnswer) matchAppsPickedByUser(api, round, manualAnswer)
    else if (data.launchableApps.size > 0 && data.launchTokens > 0) matchRoundRobin(api, round)
  }
  const { operations } = round
  if (operations.length > 0)
    return api.send(data.driver, 'acceptOffers', { offerIds: [offer.id], operations, filters: { refuseSeconds: 0 } })
  // If only launch tokens were missing, Mesos' short default filter brings the offer back soon.
  const lacksTokens = data.launchableApps.size > 0 && data.launchTokens <= 0
  const filters = lacksTokens ? {} : { refuseSeconds: data.spec.flags.declineOfferDurationMs / 1000 }
  recordDecline(api, offer.id, launchers, round.mismatches)
  api.send(data.driver, 'declineOffer', { offerId: offer.id, filters: declineFilters(manualAnswer, filters) })
}

/**
 * Releases reservations that are not needed any more. Returns true if there were any: such an offer is used for nothing
 * else. Source: StopOnFirstMatchingOfferMatcher.scala.
 */
function releaseReservations(api: MarathonApi, round: OfferRound): boolean {
  const { data } = api
  const found = reservationsToRelease(data, round.rest)
  for (const [instance, resources] of found) {
    round.operations.push(...releaseOperations(data, instance, resources))
    const record = data.store.instances.get(instance)
    if (record && data.reservationsToFree.has(instance)) forceExpunge(api, record)
  }
  return found.size > 0
}

/** Round robin: a launcher that launched goes to the end of the queue; one that cannot use the offer leaves it. */
function matchRoundRobin(api: MarathonApi, round: OfferRound): void {
  const { data } = api
  const { maxInstancesPerOffer } = data.spec.flags
  const queue = orderLaunchers(api, round)
  while (queue.length > 0 && round.decisions < maxInstancesPerOffer && data.launchTokens > 0) {
    const launcher = queue.shift() as LauncherEntry
    if (matchLauncher(api, round, launcher)) queue.push(launcher)
  }
}

/** Follows the user's own decision on this offer (action `answerOffer`): asks only the apps that it lists. */
function matchAppsPickedByUser(api: MarathonApi, round: OfferRound, { launch: appIds }: OfferAnswer): void {
  for (const id of appIds) {
    const launcher = launchersWithWork(api).find(({ app }) => app === id)
    if (launcher) matchLauncher(api, round, launcher)
  }
}

/** Launchers in random order, but apps with a reservation in the offer come first. */
function orderLaunchers(api: MarathonApi, { offer }: OfferRound): LauncherEntry[] {
  const preferred = appsWithReservations(api.data, offer.resources)
  const all = launchersWithWork(api)
  const first = all.filter(({ app }) => preferred.has(app))
  const others = all.filter(({ app }) => !preferred.has(app))
  return [...shuffle(api.rng, first), ...shuffle(api.rng, others)]
}

function launchersWithWork(api: MarathonApi): LauncherEntry[] {
  const { data } = api
  const found = [...data.launchableApps].flatMap((app) => data.launchers.get(app) ?? [])
  return found.sort((a, b) => a.order - b.order)
}

/** One launcher's turn: at most one launch or reservation. Returns true if there was one. */
function matchLauncher(api: MarathonApi, round: OfferRound, launcher: LauncherEntry): boolean {
  const { offer } = round
  const waiting = candidateInstances(api.data, launcher, round)
  const decision = decideOffer(api, round, waiting)
  if (decision === null) {
    round.mismatches.set(launcher.app, { reasons: [{ reason: 'UnfulfilledRole' }] }) // The offer is for another role.
    return false
  }
  if (decision.kind === 'none') {
    const { reasons } = decision.result
    const isOldVersion = waiting.at(-1)?.spec.configVersion !== api.data.store.apps.get(launcher.app)?.configVersion
    round.mismatches.set(launcher.app, { reasons, ...(isOldVersion && { isOldVersion }) })
    const resources = resourceText(round.rest)
    countUnusedOffer(launcher, { offer: offer.id, agent: offer.hostname, at: api.now, resources, reasons })
    markAppChanged(api.data, launcher.app)
    return false
  }
  countUsedOffer(launcher, api.now)
  if (decision.kind === 'launch') launch(api, round, decision.instance, decision.fit)
  else reserve(api, round, decision.instance, decision.taken)
  round.decisions += 1
  api.data.launchTokens -= 1
  return true
}

/**
 * Waiting instances with the offer's role: one of each version, since instances of a version have the same
 * requirements. For a resident app (one with persistent volumes) all of them, because each has its own reservation.
 */
function candidateInstances(
  data: MarathonData,
  launcher: LauncherEntry,
  { offer, justReserved }: OfferRound,
): readonly InstanceRecord[] {
  const { role } = offer.allocationInfo
  const found: InstanceRecord[] = []
  for (const id of launcher.launchable) {
    const instance = data.store.instances.get(id)
    if (!instance || instance.spec.app.role !== role || justReserved.has(id)) continue
    const hasSameVersion = found.some(({ spec }) => spec.version === instance.spec.version)
    if (hasSameVersion && !isResident(instance.spec.app)) continue
    found.push(instance)
    if (found.length === launcher.versions.size && !isResident(instance.spec.app)) break // Every version has one.
  }
  return found
}

/** Picks the first waiting instance that fits, else the last mismatch. Returns null if no instance waits. */
function decideOffer(api: MarathonApi, round: OfferRound, waiting: readonly InstanceRecord[]): OfferDecision | null {
  const [first] = waiting
  if (first && isResident(first.spec.app)) return decideResidentOffer(api, round, waiting)
  // Volumes and the reservations of resident instances are left out. The labels of other reservations are ignored
  // while matching, and put back on the resources taken, because Mesos expects them in the launch.
  const usable = undedicatedResources(round.rest)
  const offered = withoutLabels(usable)
  let decision: OfferDecision | null = null
  for (const instance of waiting) {
    const result = tryFit(api, round, instance, { offered })
    if (result.fits) return { kind: 'launch', instance, fit: { ...result, taken: restoreLabels(result.taken, usable) } }
    decision = { kind: 'none', result }
  }
  return decision
}

/** Adds a launch to the ACCEPT. The instance is stored as Provisioned before anything is sent. */
function launch(api: MarathonApi, round: OfferRound, instance: InstanceRecord, { taken, hostPorts }: Fit): void {
  const { data } = api
  const { pod } = instance.spec.app
  const task: TaskRecord = {
    ...(pod ? round.podCode().podTasks(pod, instance) : { id: taskId(instance.id, instance.incarnation + 1) }),
    placement: round.placement,
    hostPorts,
    stagedAt: api.now,
    startedAt: null,
    state: null,
    mesosHealthy: null,
  }
  noteLaunch(api, instance.spec, task)
  round.launchedSpecs.add(instance.spec)
  api.sendEvent(instanceMachineId(data, instance.id), { type: 'provision', task })
  const { frameworkId } = data.store
  if (pod) round.operations.push(round.podCode().launchGroup({ pod, instance, task, frameworkId }, taken))
  else {
    const { mesosUser } = data.spec.flags
    const resources = requestedResources(instance.spec.app, taken)
    const info = taskInfo({
      spec: instance.spec,
      task,
      resources,
      mesosUser,
      asImplemented: api.data.spec.asImplemented,
    })
    round.operations.push({ type: 'LAUNCH', taskInfos: [info] })
  }
  round.rest = subtractResources(round.rest, taken)
}
