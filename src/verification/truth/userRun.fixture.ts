/** Seeded runs as users make them: some workloads on a few agents, then changes, faults and repairs that overlap. */
import { getOrAdd } from '#base/collections.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import type { ActionName } from '#model/actions/actions.ts'
import { scenarioOf } from '#narration/chapters/overview.fixture.ts'
import { nextActionMs, pauseAfter } from '#narration/result/result.fixture.ts'
import { chance, pick } from '../fuzz/cluster.ts'
import { followUpsOf, User, USER_ACTIONS } from './user.fixture.ts'
import { userCluster } from './userCluster.fixture.ts'
import { withVariations } from './variations.fixture.ts'
import { generatedRuns } from './generatedRuns.fixture.ts'

/** Ranges of the number of actions and of the seconds between them, and the time after the last one. */
const PACES = {
  patient: { actions: [3, 5], seconds: [5, 50], tailMs: 80_000 },
  hasty: { actions: [6, 9], seconds: [2, 16], tailMs: 40_000 },
} as const
const MAX_CLUSTERS = 60

interface Options {
  readonly pace?: keyof typeof PACES
  /** By default, every fifth seed has BCS. */
  readonly scheduler?: 'marathon' | 'bcs'
  /** Adds unusual workloads, agents, roles or faults to a cluster with Marathon. */
  readonly isVaried?: boolean
}

const schedulerOf = (seed: number, { scheduler, isVaried }: Options) =>
  scheduler ?? (seed % 5 === 0 && !isVaried ? 'bcs' : 'marathon')

function startUser(seed: number, { scheduler, isVaried }: Options = {}) {
  const rng = makeRng(seed, 'user run')
  const cluster = { ...userCluster(rng, schedulerOf(seed, { scheduler, isVaried })), seed }
  const user = new User(rng, isVaried ? withVariations(rng, cluster) : cluster)
  return { rng, user, submittedMs: cluster.actions.at(-1).atMs }
}

const documentOf = ({ document }: User, tailMs: number) => ({
  ...document,
  untilMs: document.actions.at(-1).atMs + tailMs,
})

function finish(seed: number, document) {
  generatedRuns.set(seed, document)
  return { document, scenario: scenarioOf(document) }
}

function generate(seed: number, options: Options) {
  const { actions, seconds, tailMs } = PACES[options.pace ?? 'patient']
  const { rng, user, submittedMs } = startUser(seed, options)
  let atMs = submittedMs
  for (let left = nextInt(rng, ...actions); left > 0; left -= 1) user.act((atMs += 1000 * nextInt(rng, ...seconds)))
  return documentOf(user, tailMs)
}

/** Generating a run simulates it up to its last action, so the test files of a worker share the documents. */
const documents = new Map<string, ReturnType<typeof generate>>()

/** The user acts at random times, whether the cluster has settled or not. */
export function userRun(seed: number, options: Options = {}) {
  const key = [seed, options.pace ?? 'patient', schedulerOf(seed, options), Boolean(options.isVaried)].join()
  return finish(seed, structuredClone(getOrAdd(documents, key, () => generate(seed, options))))
}

const lastResult = ({ document }: User) => pauseAfter(document, document.actions.at(-1).atMs)

/** Yields the result of each action after the submissions. Its `document` ends with that action. */
export function* resultsOfRun(seed: number) {
  const { rng, user } = startUser(seed)
  let last = lastResult(user)
  for (let left = nextInt(rng, 4, 6); left > 0; left -= 1) {
    // One in four does not wait for the result, as after a click on the timeline.
    user.act(chance(rng, 25) ? user.document.actions.at(-1).atMs + 1000 * nextInt(rng, 2, 20) : nextActionMs(last))
    yield (last = lastResult(user))
  }
}

/** The time of the next action: 1 ms after the last result, or at any time in the next 20 s. */
function nextTime(user: User): number {
  const lastMs = user.document.actions.at(-1).atMs
  const atMs = chance(user.rng, 40) ? lastResult(user).at : lastMs + nextInt(user.rng, 0, 20_000)
  return Math.max(atMs, lastMs, user.run.now) + 1
}

/** Takes the action after those that it needs, such as the fault that it repairs. */
function takeInOrder(user: User, name: ActionName): boolean {
  const earlier = USER_ACTIONS.filter((other) => other !== name && followUpsOf(other).includes(name))
  if (earlier.length === 0) return user.take(nextTime(user), name)
  return takeInOrder(user, pick(user.rng, earlier)) && user.followUp(nextTime(user), name)
}

/** A run that has this action among others. Clusters are drawn until the action is possible in one. */
export function userRunWith(name: ActionName, seed: number) {
  for (let k = 0; k < MAX_CLUSTERS; k += 1) {
    const { rng, user } = startUser(seed * (MAX_CLUSTERS + 1) + k)
    if (chance(rng, 60)) user.act(nextTime(user))
    if (!takeInOrder(user, name)) continue
    user.act(nextTime(user))
    user.followUp(nextTime(user))
    return finish(seed, documentOf(user, 1000 * nextInt(rng, 1, 60)))
  }
  throw new Error(`${name} is possible in none of ${MAX_CLUSTERS} clusters`)
}
