/** Checks that the keys of each agent, framework, role or action of a scenario are consistent with each other. */
import { asList, asObject, fieldOf, type Fields, isPlainObject } from '#base/json.ts'
import { actsOnOneMessage } from '../actions/messagePattern.ts'
import { coded } from '../errors/coded.ts'
import { checkInitialResources } from './preexistingState.ts'
import { parseQuantities } from './leaves.ts'
import { childPath, type Issues, report } from './read.ts'
import { MAX_REPEAT_NUMBERS, countRepeatNumbers, repeatsError } from './repeats.ts'
import { MAX_INSTANCES } from '../marathon/instanceLimits.ts'

/** The schema already refuses longer lists of roles, so the quadratic comparisons below skip them. */
const MAX_ROLES = 100

const objectAt = (value: unknown, key: string): Fields => asObject(fieldOf(value, key)) ?? {}

export function checkWithinEntries(document: Fields, issues: Issues): void {
  asList(document['agents']).forEach((entry, i) => checkAgent(entry, `/agents/${i}`, issues))
  asList(document['frameworks']).forEach((entry, i) => checkFramework(entry, `/frameworks/${i}`, issues))
  asList(document['actions']).forEach((entry, i) => checkAction(entry, `/actions/${i}`, issues))
  if (countRepeatNumbers(asList(document['actions'])) > MAX_REPEAT_NUMBERS)
    report(issues, '/actions', coded('tooManyRepeats', { max: MAX_REPEAT_NUMBERS }))
  for (const [role, rules] of Object.entries(objectAt(document, 'roles'))) {
    const quota = fieldOf(rules, 'quota')
    if (!isPlainObject(quota)) continue
    const { guarantees = '', limits = '' } = quota
    checkQuota(role, guarantees, limits, `${childPath('/roles', role)}/quota`, issues)
  }
}

function checkRoles(entry: Fields, path: string, issues: Issues): void {
  const { role, roles, suppressedRoles } = entry
  const mesosRole = objectAt(entry, 'flags')['mesosRole']
  if (role !== undefined && roles !== undefined) return report(issues, `${path}/roles`, coded('roleAndRoles'))
  if (mesosRole !== undefined && (role !== undefined || roles !== undefined))
    return report(issues, `${path}/flags/mesosRole`, coded('roleTwice'))
  const ownRoles: readonly unknown[] = Array.isArray(roles) ? roles : [role ?? mesosRole ?? '*']
  if (ownRoles.length > MAX_ROLES) return
  ownRoles.forEach((name, i) => {
    if (ownRoles.indexOf(name) < i) report(issues, `${path}/roles/${i}`, coded('duplicateRole', { name: String(name) }))
  })
  if (!Array.isArray(suppressedRoles) || suppressedRoles.length > MAX_ROLES) return
  suppressedRoles.forEach((name: unknown, i) => {
    if (typeof name !== 'string' || ownRoles.includes(name)) return
    report(issues, `${path}/suppressedRoles/${i}`, coded('foreignRole', { name }))
  })
}

function checkMarathonFlags(flags: Fields, path: string, issues: Issues): void {
  // The document is unparsed, so the schema's defaults are repeated here and in `checkAgent`.
  const { suppressOffers, disableSuppressOffers, localPortMin = 10_000, localPortMax = 20_000 } = flags
  if (typeof suppressOffers === 'boolean' && suppressOffers === disableSuppressOffers)
    report(issues, `${path}/disableSuppressOffers`, coded('contradictsSuppress'))
  if (typeof localPortMin === 'number' && typeof localPortMax === 'number' && localPortMin > localPortMax)
    report(issues, `${path}/localPortMin`, coded('aboveLocalPortMax', { low: localPortMin, high: localPortMax }))
}

function checkTasks(tasks: unknown, path: string, issues: Issues): void {
  const seen = new Set<string>()
  asList(tasks).forEach((task, i) => {
    const id = fieldOf(task, 'id')
    if (typeof id !== 'string') return
    if (seen.has(id)) report(issues, `${path}/${i}/id`, coded('duplicateTaskId', { id }))
    seen.add(id)
  })
}

function checkFramework(entry: unknown, path: string, issues: Issues): void {
  if (!isPlainObject(entry)) return
  checkRoles(entry, path, issues)
  checkTasks(entry['tasks'], `${path}/tasks`, issues)
  if (entry['kind'] === 'marathon') checkMarathonFlags(objectAt(entry, 'flags'), `${path}/flags`, issues)
  const { startAtMs = 0, stopAtMs } = entry
  if (typeof startAtMs === 'number' && typeof stopAtMs === 'number' && stopAtMs < startAtMs)
    report(issues, `${path}/stopAtMs`, coded('stopBeforeStart', { stop: stopAtMs, start: startAtMs }))
}

function checkAgent(entry: unknown, path: string, issues: Issues): void {
  if (isPlainObject(entry)) checkInitialResources(entry, path, issues)
  // The group's reservations must also fit an agent that has another size.
  for (const [number, own] of Object.entries(objectAt(entry, 'overrides'))) {
    const [resources, reserved] = [fieldOf(own, 'resources'), fieldOf(entry, 'reserved')]
    const found: Issues = []
    if (resources !== undefined) checkInitialResources({ resources, reserved }, path, found)
    if (found[0]) report(issues, `${childPath(`${path}/overrides`, number)}/resources`, coded('reservedTooMuch'))
  }
  const { authenticationTimeoutMinMs: low = 5000, authenticationTimeoutMaxMs: high = 60_000 } = objectAt(entry, 'flags')
  if (typeof low === 'number' && typeof high === 'number' && low > high)
    report(issues, `${path}/flags/authenticationTimeoutMinMs`, coded('aboveMaximum', { low, high }))
}

/** Guarantees must be within limits, and only top-level roles can have a quota. Source: quota.cpp */
function checkQuota(role: string, guarantees: unknown, limits: unknown, path: string, issues: Issues): void {
  if (role === '*') return report(issues, path, coded('quotaForStar'))
  if (role.includes('/')) return report(issues, path, coded('quotaForChild'))
  if (typeof guarantees !== 'string' || typeof limits !== 'string') return
  const parsedGuarantees = parseQuantities(guarantees)
  const parsedLimits = parseQuantities(limits)
  if (!parsedGuarantees.ok || !parsedLimits.ok) return
  const aboveLimit = parsedGuarantees.value.find(({ name, milli }) =>
    parsedLimits.value.some((limit) => limit.name === name && milli > limit.milli),
  )
  if (aboveLimit) report(issues, `${path}/guarantees`, coded('guaranteeAboveLimit', { name: aboveLimit.name }))
}

function checkInstances(holder: Fields, path: string, issues: Issues): void {
  const { instances } = holder
  if (typeof instances === 'number' && instances > MAX_INSTANCES)
    report(issues, `${path}/instances`, coded('tooManyInstances', { max: MAX_INSTANCES, found: instances }))
}

/** A message is named by its id or by a pattern. With an id, `loseMessage` also accepts `name` and `to`. */
function checkMessage(action: Fields, path: string, issues: Issues): void {
  const isGiven = (key: string): boolean => action[key] !== undefined
  if (isGiven('message')) {
    const extra = ['from', 'nth', ...(action['do'] === 'deliverAt' ? ['name', 'to'] : [])].find(isGiven)
    if (extra) report(issues, `${path}/${extra}`, coded('messageAndPattern'))
  } else if (!['name', 'from', 'to'].every(isGiven)) report(issues, `${path}/message`, coded('messageOrPattern'))
}

function checkAction(action: unknown, path: string, issues: Issues): void {
  if (!isPlainObject(action)) return
  if (action['do'] === 'submitTasks') checkTasks(action['tasks'], `${path}/tasks`, issues)
  if (actsOnOneMessage({ do: action['do'] })) checkMessage(action, path, issues)
  if (action['do'] === 'addAgent') checkAgent(action['agent'], `${path}/agent`, issues)
  if (isPlainObject(action['app'])) checkInstances(action['app'], `${path}/app`, issues)
  const { call, repeats, role, guarantees, limits } = action
  if (action['do'] === 'call' && isPlainObject(call) && Array.isArray(repeats))
    report(issues, `${path}/repeats`, repeatsError(call, repeats)) // Reports nothing if there is no error.
  if (action['do'] === 'scaleApp') checkInstances(action, path, issues)
  if (action['do'] === 'setQuota' && typeof role === 'string') checkQuota(role, guarantees, limits, path, issues)
}
