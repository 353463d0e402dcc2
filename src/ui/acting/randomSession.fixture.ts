/** A seeded user who takes actions from the page's menus, each at the result of the one before. */
import { hasSeveralCauses } from '#verification/truth/results.fixture.ts'
import { impactsIn } from '#narration/result/impacts.ts'
import { makeRng, nextInt } from '#base/rng.ts'
import { existingApps } from '#narration/cluster/apps.ts'
import { teamSizes } from '#narration/contest/teams.ts'
import { chance, pick } from '#verification/fuzz/cluster.ts'
import { incidentProblems } from '#views/incident/incident.fixture.ts'
import { WORDS } from '#store/playback/watching.fixture.ts'
import { MAX_SPEED } from '#store/session/intents.ts'
import { problemsOfSelecting } from '#store/playback/selecting.fixture.ts'
import { actionContextAt } from './actionContext.ts'
import { crashMenu, cutLinkMenu, drainAgentMenu, powerOffMenu } from './actionMenus.ts'
import { addAgentEntry, addTeams } from './additionMenu.ts'
import { actionMenuEntry } from './perform.ts'
import { repairsMenu } from './repairMenu.ts'
import { subjectProblems } from './subjects.fixture.ts'
import { userOf } from './user.fixture.ts'
import { appMenuEntries, taskMenuEntries } from './workMenus.ts'
import { generatedRuns } from '#verification/truth/generatedRuns.fixture.ts'

const APP_IDS = ['/web', '/api', '/db']
const framework = 'marathon'

function randomApp(rng, id: string) {
  const check = { protocol: pick(rng, ['HTTP', 'MESOS_HTTP']), portIndex: 0, delaySeconds: 1, intervalSeconds: 30 }
  return {
    id,
    cmd: './serve',
    cpus: pick(rng, [0.5, 1, 1, 2]),
    mem: 256,
    instances: nextInt(rng, 1, 4),
    ...(chance(rng, 25) && { constraints: [['hostname', 'UNIQUE']] }),
    ...(chance(rng, 25) && { healthChecks: [check] }),
    ...(chance(rng, 25) && { upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 } }),
  }
}

/** 0 for an entry that names no agent. */
const agentNumber = ({ label }): number => Number(/agent-(\d+)/.exec(label)?.[1] ?? 0)

/** The menus, each as often as it should be chosen. Drafts stand for what the forms submit. */
function menusAt({ app, moment }, rng) {
  const { now } = moment()
  const form = (draft) => actionMenuEntry(app, WORDS, draft)
  const itemsOf = (menu) => menu(app, WORDS).flatMap(({ items }) => items)
  const apps = existingApps(now.trace, now.ordinal)
  const newId = APP_IDS.find((id) => !apps.some(({ point }) => point.id === id))
  const submit = newId ? [form({ do: 'submitApp', framework, app: randomApp(rng, newId) })] : []
  if (now.scenario.actions.length === 0) return [submit]
  const tasks = actionContextAt(now).tasks.filter((task) => task.framework === framework)
  const crashes = [...itemsOf(powerOffMenu), ...itemsOf(crashMenu)].toSorted((a, b) => agentNumber(a) - agentNumber(b))
  const repairs = itemsOf(repairsMenu)
  // Entries with dots open a form. The forms below include a broken update.
  const ofApps = apps.flatMap((one) => appMenuEntries(app, WORDS, one)).filter(({ label }) => !/…$|^Ship/.test(label))
  const rollbacks = ofApps.filter(({ label }) => label.startsWith('Roll back /'))
  // Teams make a run ten times as costly, so they join late.
  const { frameworks, actions } = now.scenario
  const hasRoomForTeams = frameworks.length === 1 && actions.length >= 4 && teamSizes(now) && chance(rng, 30)
  return [
    ...[submit, repairs, repairs, rollbacks].flatMap((menu) => [menu, menu]),
    ofApps,
    [...crashes.filter(({ run }) => run), ...crashes.flatMap(({ submenu }) => (submenu ? itemsOf(submenu) : []))],
    crashes.filter(({ label }) => label.startsWith('Power off')),
    itemsOf(cutLinkMenu),
    itemsOf(drainAgentMenu).filter(({ label }) => label.startsWith('Drain')),
    tasks.flatMap(({ task: id, state }) => [
      ...taskMenuEntries(app, WORDS, { id, framework, isRunning: state === 'TASK_RUNNING' }),
      form({ do: 'setHealth', task: id, healthy: false }),
    ]),
    apps.flatMap(({ point: { id } }) => [
      form({ do: 'scaleApp', framework, app: id, instances: nextInt(rng, 1, 9), force: true }),
      form({ do: 'updateApp', framework, app: { id, cmd: 'sleep 5; exit 1' }, force: true }),
    ]),
    [addAgentEntry(app, WORDS)],
    hasRoomForTeams ? [{ label: 'Let two teams compete', run: () => addTeams(app, WORDS) }] : [],
  ]
}

export function randomEntry(user, rng) {
  const menus = menusAt(user, rng).map((menu) => menu.filter(({ disabledReason }) => !disabledReason))
  return pick(
    rng,
    pick(
      rng,
      menus.filter(({ length }) => length > 0),
    ),
  )
}

export async function randomSession(seed: number, actionCount: number) {
  const rng = makeRng(seed, 'session')
  const user = await userOf()
  user.app.intents.setSpeed(MAX_SPEED)
  const pauses = []
  while (pauses.length < actionCount) {
    const { label, run } = randomEntry(user, rng)
    const clickMs = user.at()
    run()
    const actionMs = Math.floor(user.at()) + 1
    const action = user.branch().scenario.actions.findLast(({ atMs }) => atMs === actionMs)
    await user.watch()
    const { now, result } = user.moment()
    const problems = [
      ...incidentProblems(user.moment()),
      ...subjectProblems(now),
      ...problemsOfSelecting(user, makeRng(seed, `row ${pauses.length}`)),
    ]
    // A result computes its parts on demand, from a trace that the next action changes.
    pauses.push({
      label,
      action,
      clickMs,
      actionMs,
      at: now.at,
      result: result && { ...result },
      impacts: result ? impactsIn(now, result.period) : [],
      hasSeveralCauses: result !== null && hasSeveralCauses(now, result),
      lines: user.read(),
      problems,
    })
  }
  user.leave()
  generatedRuns.set(seed, user.branch().document)
  return { ...user.branch(), pauses }
}
