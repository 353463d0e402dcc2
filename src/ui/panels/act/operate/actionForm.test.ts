// @module-tag long
import { TRAITS } from '#model/actions/traits.ts'
import { describe, expect, it } from 'vitest'
import { refusalsOf } from '#narration/refusals/actionRefusal.ts'
import { ACTION_NAMES, type ActionName } from '#model/actions/actions.ts'
import type { Action, ScenarioDocument } from '#model/scenario/document.ts'
import { withAction } from '#model/scenario/edit.ts'
import { parseScenario } from '#model/scenario/parse.ts'
import { simulate } from '#sim/simulate.ts'
import { actionContextAt } from '../../../acting/actionContext.ts'
import { supportedActionGroups, parseActionForm, buildActionForm } from './actionForm.ts'
import { initialWorkFields, workAction, workErrors } from './workForm.ts'

const NOW = 22_000
const AGENTS = [{ id: 'node', count: 2, resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-31009]' }]

function run(document: ScenarioDocument, untilMs: number) {
  const parsed = parseScenario(document)
  if (!parsed.ok) throw new Error(JSON.stringify(parsed.error))
  const { trace } = simulate(parsed.value, { untilMs })
  const cluster = actionContextAt({ trace, scenario: parsed.value, ordinal: trace.count - 1, at: untilMs })
  return { trace, scenario: parsed.value, cluster }
}

function cluster(framework: object, actions: readonly object[] = []) {
  return { version: 1, agents: AGENTS, frameworks: [{ id: 'f', ...framework }], actions } as ScenarioDocument
}

const app = (id: string, cpus: number) => ({
  atMs: 5000,
  do: 'submitApp',
  framework: 'f',
  app: { id, cmd: 'sleep 999', cpus },
})
const PROCESS = { framework: 'f', name: 'game', cpus: '1', mem: '64', count: '1', seconds: '' }
const CLUSTERS = {
  marathon: cluster({ kind: 'marathon' }, [app('/web', 1), app('/big', 9)]),
  batch: cluster({ kind: 'batch', role: 'A', tasks: [{ id: 'job', cpus: 1, mem: 64, runMs: null }] }),
  bcs: cluster({ kind: 'bcs' }, [{ atMs: 3000, ...workAction('process', PROCESS) }]),
  hoarder: cluster({ kind: 'hoarder' }),
  external: cluster({ kind: 'external' }),
}

/** Submits the form of an action as it is prefilled. Returns the document with the action, or null without a form. */
function submitted(document: ScenarioDocument, name: ActionName, at: number, now = run(document, at).cluster) {
  const draft = buildActionForm(document, name, now)
  if (!draft) return null
  const read = parseActionForm(name, draft.fields, draft.texts)
  if (!read.ok) throw new Error(`${read.key} is not valid JSON`)
  const acted = withAction(document, { ...read.act, atMs: at + 1 } as Action)
  const { trace } = run(acted, at + 500)
  expect(refusalsOf(trace, acted).get(acted.actions.length - 1), name).toBeUndefined()
  return acted
}

/** Actions that become possible through another one. */
const AFTER: Partial<Record<ActionName, readonly ActionName[]>> = {
  restartMaster: ['crashMaster'],
  restartScheduler: ['crashScheduler'],
  restartAgent: ['crashAgent'],
  restartDaemon: ['crashDaemon'],
  reactivateAgent: ['deactivateAgent'],
  cancelMaintenance: ['scheduleMaintenance'],
  startMaintenance: ['scheduleMaintenance'],
  stopMaintenance: ['scheduleMaintenance', 'startMaintenance'],
  unreserve: ['reserve'],
  repairLaunches: ['failLaunches'],
  healLink: ['cutLink'],
}

describe.each(Object.entries(CLUSTERS))('with a %s framework, the prefilled form', (kind, document) => {
  const start = run(document, NOW)
  const hasTasks = start.cluster.tasks.length > 0
  const names = supportedActionGroups(start.scenario).flatMap((group) => group.names)

  it.each(names)('of %s is accepted', (name) => {
    const before = AFTER[name] ?? []
    if (before.length > 0) expect(buildActionForm(document, name, start.cluster), 'not offered yet').toBeNull()
    const prepared = before.reduce((last, other, k) => submitted(last, other, NOW + k * 500) ?? last, document)
    const acted = submitted(prepared, name, NOW + before.length * 500, before.length === 0 ? start.cluster : undefined)
    const lacksSubject = kind === 'external' && name === 'teardown'
    const isPossible = (hasTasks || TRAITS[name].subject !== 'task') && !lacksSubject
    expect(acted !== null).toBe(isPossible)
  })
})

describe('the form of an action', () => {
  it('exists for every action with some kind of framework, and only where it fits', () => {
    const namesOf = (document: ScenarioDocument) =>
      supportedActionGroups(run(document, 0).scenario).flatMap((group) => group.names)
    expect(new Set(Object.values(CLUSTERS).flatMap(namesOf))).toEqual(new Set(ACTION_NAMES))
    expect(namesOf(CLUSTERS.bcs)).not.toContain('restartApp')
    expect(namesOf(CLUSTERS.marathon)).not.toContain('suppress')
    expect(namesOf(CLUSTERS.marathon)).not.toContain('crashDaemon')
  })

  it('follows the chosen app, and ignores a stored choice that no longer exists', () => {
    const now = run(CLUSTERS.marathon, NOW).cluster
    expect(buildActionForm(CLUSTERS.marathon, 'restartApp', now, { app: '/big' })?.texts).toMatchObject({
      force: 'true',
    })
    expect(buildActionForm(CLUSTERS.marathon, 'restartApp', now, { app: '/old' })?.texts).toMatchObject({
      app: '/web',
      force: 'false',
    })
  })

  it('sends an unchecked option that is on by default', () => {
    const now = run(CLUSTERS.marathon, NOW).cluster
    const { fields, texts } = buildActionForm(CLUSTERS.marathon, 'destroyApp', now, { force: 'false' })
    expect(parseActionForm('destroyApp', fields, texts).act).toMatchObject({ force: false })
  })

  it('converts the typed texts to numbers and lists, and omits empty ones', () => {
    const now = run(CLUSTERS.batch, 1000).cluster
    const weight = buildActionForm(CLUSTERS.batch, 'setWeight', now)?.fields ?? []
    expect(parseActionForm('setWeight', weight, { role: 'B', weight: '2.5' })).toEqual({
      ok: true,
      act: { do: 'setWeight', role: 'B', weight: 2.5 },
    })
    const suppress = buildActionForm(CLUSTERS.batch, 'suppress', now)?.fields ?? []
    expect(parseActionForm('suppress', suppress, { framework: 'a', roles: '' })).toEqual({
      ok: true,
      act: { do: 'suppress', framework: 'a' },
    })
    expect(parseActionForm('suppress', suppress, { framework: 'a', roles: 'A' })).toEqual({ ok: false, key: 'roles' })
  })
})

describe.each([
  ['job', CLUSTERS.batch],
  ['process', CLUSTERS.bcs],
] as const)('the short form of a %s', (kind, document) => {
  it('starts a task as it is prefilled, twice in a row', () => {
    let acted = document
    for (const atMs of [NOW, NOW + 100]) {
      const { scenario } = run(acted, 0)
      const fields = initialWorkFields(scenario, kind)
      expect(workErrors(scenario, fields)).toEqual([])
      acted = withAction(acted, { ...workAction(kind, fields), atMs } as Action)
    }
    const states = run(acted, NOW + 25_000).cluster.tasks.map(({ state }) => state)
    expect(states).toEqual(['TASK_RUNNING', 'TASK_RUNNING', 'TASK_RUNNING'])
  })

  it('names each invalid field', () => {
    const { scenario } = run(document, 0)
    const fields = {
      framework: 'f',
      name: kind === 'job' ? 'job' : 'game',
      cpus: '',
      mem: '1.5',
      count: '0',
      seconds: 'x',
    }
    expect(workErrors(scenario, fields)).toEqual(['taken', 'cpus', 'mem', 'count', 'seconds'])
  })
})

it('accepts the name of a stopped process, until it is used again', () => {
  const { scenario } = run(CLUSTERS.bcs, 0)
  const fields = { ...initialWorkFields(scenario, 'process'), name: 'game' }
  const errorsIn = (document) => workErrors(run(document, 0).scenario, fields)
  const stopped = withAction(CLUSTERS.bcs, {
    atMs: NOW,
    do: 'stopProcess',
    framework: fields.framework,
    process: 'game',
  })
  expect(errorsIn(stopped)).toEqual([])
  expect(errorsIn(withAction(stopped, { ...workAction('process', fields), atMs: NOW + 30_000 }))).toEqual(['taken'])
})

describe('a refusal', () => {
  it.each([
    [CLUSTERS.marathon, { do: 'restartApp', framework: 'f', app: '/big' }, 409, /locked by one or more deployments/],
    [CLUSTERS.bcs, { do: 'submitProcess', framework: 'f', process: {} }, 400, /\/kind: this key is missing/],
    [
      CLUSTERS.bcs,
      { do: 'reloadProcess', framework: 'f', process: 'x' },
      null,
      /"noProcess".*"framework":"f","process":"x"/,
    ],
  ])('is found with its reason: %#', (document, action, status, reason) => {
    const acted = withAction(document, { ...action, atMs: NOW } as Action)
    const { trace } = run(acted, NOW + 500)
    const refusal = refusalsOf(trace, acted).get(acted.actions.findLastIndex(({ atMs }) => atMs === NOW))
    expect(refusal?.status).toBe(status)
    expect(JSON.stringify(refusal?.reasons)).toMatch(reason)
  })
})
