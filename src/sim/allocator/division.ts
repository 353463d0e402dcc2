/**
 * Fair division without a cluster: the number of tasks that each user runs if resources are divisible without limit.
 * Source: the DRF paper (Ghodsi et al., NSDI 2011), sections 4 and 5.
 */

export interface DivisionUser {
  readonly name: string
  /** Resources of one task, by name. */
  readonly demand: ReadonlyMap<string, number>
  /** Greater than 0. */
  readonly weight: number
}

/** `drf` equalises each user's largest share; `asset` equalises the sum of its shares. */
export type DivisionPolicy = 'drf' | 'asset'

/** Amount that one task adds to the share that the policy equalises, before weights. */
function costOfTask(policy: DivisionPolicy, user: DivisionUser, capacity: ReadonlyMap<string, number>): number {
  let cost = 0
  for (const [name, amount] of user.demand) {
    if (amount === 0) continue
    const share = amount / (capacity.get(name) ?? 0)
    cost = policy === 'drf' ? Math.max(cost, share) : cost + share
  }
  return cost
}

/**
 * Tasks per user. The shares of all users, divided by their weights, rise together as one "level". When a resource is
 * exhausted, the users that need it stop and the others continue. A user that needs a missing resource, or nothing at
 * all, has 0 tasks.
 */
export function divide(
  policy: DivisionPolicy,
  capacity: ReadonlyMap<string, number>,
  users: readonly DivisionUser[],
): ReadonlyMap<string, number> {
  const tasks = new Map(users.map((user) => [user.name, 0]))
  const left = new Map(capacity)
  let rising = users.filter((user) => {
    const cost = costOfTask(policy, user, capacity) // Infinity if a resource is missing, 0 if nothing is needed.
    return Number.isFinite(cost) && cost > 0
  })
  while (rising.length > 0) {
    const tasksPerLevel = rising.map((user) => user.weight / costOfTask(policy, user, capacity))
    const usagePerLevel = (name: string): number =>
      rising.reduce((sum, user, i) => sum + (user.demand.get(name) ?? 0) * (tasksPerLevel[i] as number), 0)
    const riseUntilExhausted = (name: string): number => Math.max(0, left.get(name) ?? 0) / usagePerLevel(name)
    const used = [...left.keys()].filter((name) => usagePerLevel(name) > 0)
    const levelRise = Math.min(...used.map(riseUntilExhausted))
    const exhausted = used.find((name) => riseUntilExhausted(name) === levelRise) ?? ''
    rising.forEach((user, i) =>
      tasks.set(user.name, (tasks.get(user.name) ?? 0) + levelRise * (tasksPerLevel[i] as number)),
    )
    for (const [name, amount] of left) left.set(name, name === exhausted ? 0 : amount - levelRise * usagePerLevel(name))
    rising = rising.filter(({ demand }) => (demand.get(exhausted) ?? 0) <= 0)
  }
  return tasks
}
