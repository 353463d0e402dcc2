/** The labels and captions that a user reads while pressing Next, in runs in which a general text would be false. */
import { describe, expect, it } from 'vitest'
import { INCIDENTS } from '#features/lessons/content/gallery/index.ts'
import { contentsOf, openWaitAfter } from '#views/contents/contents.ts'
import { runOf, WORDS } from '#views/diagram/diagram.fixture.ts'
import { incidentAt } from '#views/incident/incident.fixture.ts'
import { momentAtRecord, momentsOfNext } from '#views/moment/moment.fixture.ts'
import { momentAt } from '#views/moment/moment.ts'
import { stepAt } from '#views/steps/step.ts'
import { overviewIn } from './overview.fixture.ts'

const framework = 'marathon'
const OVERVIEW = { figure: 'overview' } as const
const at = (seconds: number, name: string, keys = {}) => ({ atMs: seconds * 1000, do: name, ...keys })
const onAgent = (seconds: number, name: string, keys = {}) => at(seconds, name, { agent: 'agent-1', ...keys })
const web = (instances: number, keys = {}) =>
  at(10, 'submitApp', { framework, app: { id: '/web', cmd: 'serve', cpus: 1, mem: 256, instances, ...keys } })
const scale = (instances: number) => at(30, 'scaleApp', { framework, app: '/web', instances })
const loseCall = (seconds: number, name: string) =>
  at(seconds, 'loseNext', { from: 'driver:marathon', to: 'master', name })

function runWith(untilSeconds: number, actions: readonly object[], count = 3) {
  return runOf({
    version: 1,
    agents: [{ id: 'agent', count, resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ kind: 'marathon', id: framework }],
    untilMs: untilSeconds * 1000,
    actions,
  })
}
type Run = ReturnType<typeof runWith>

/** One line for each stop: `label (remark) | headline | explanation`. */
function stepsOf(run: Run, figure: 'overview' | 'messages' = 'overview'): string {
  const lines = [...momentsOfNext(run, { figure })].map(({ now, view }) => {
    const moment = momentAt(now, view, WORDS, { isArriving: true })
    const { drawnLabel, label, remark } = moment.row ?? {}
    const step = stepAt(moment, figure, WORDS)
    return `${drawnLabel ?? label}${remark ? ` (${remark})` : ''} | ${step?.headline} | ${step?.why}`
  })
  return lines.join('\n')
}

const chaptersOf = (run: Run) => run.diagram(OVERVIEW).chaptersAt(run.end)
const resultRows = (run: Run, room: number) =>
  incidentAt(momentAtRecord(run, run.end, OVERVIEW), room).open.flatMap(({ rows }) => rows)

describe('an agent’s former id', () => {
  it('is not taken for the running agent when it times out', { tags: 'long' }, () => {
    const faults = [onAgent(20, 'powerOff'), at(30, 'crashMaster'), at(35, 'restartMaster')]
    const run = runWith(660, [web(2), ...faults, onAgent(70, 'restartAgent', { newId: true })], 2)
    expect(stepsOf(run)).toContain(
      'marks the former id of agent-1 unreachable | The former id of agent-1 is unreachable',
    )
    expect(stepsOf(run)).not.toContain('marks agent-1 unreachable')
    expect(stepsOf(run, 'messages')).toContain('The master tells Marathon that the former id of agent-1 is lost')
  })

  it('is replaced without making the cluster smaller', () => {
    const resources = 'cpus:8;mem:4096;ports:[31000-32000]'
    const run = runWith(50, [web(1), onAgent(30, 'powerOff'), onAgent(40, 'restartAgent', { newId: true, resources })])
    expect(stepsOf(run)).toContain(
      'the master removes the former id of agent-1 | A new id replaces the former id of agent-1',
    )
    expect(chaptersOf(run).find(({ kind }) => kind === 'recovery')?.result).not.toContain('removed')
  })
})

describe('a row says how many are affected', () => {
  it('if one of its messages is lost', () => {
    expect(stepsOf(runWith(30, [loseCall(9, 'ACCEPT'), web(3, { cpus: 3 })]))).toContain(
      'accepts agent-1, agent-2, agent-3 (1 of 3 is lost) | Marathon accepts 3 agents | 1 of 3 messages is lost',
    )
  })

  it('if one of its status updates is lost on a later hop', () => {
    const loss = at(9, 'loseNext', { from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' })
    expect(stepsOf(runWith(15, [loss, web(3, { cpus: 3 })]))).toContain('/web × 3 starting (1 of 3 is lost)')
  })

  it('if one of two instances stops', () => {
    const steps = stepsOf(runWith(40, [web(2), scale(1)]))
    expect(steps).toContain(
      'kill 1 of 2 instances of /web: the app was scaled down | Marathon stops 1 of 2 instances of /web',
    )
    expect(steps).toContain('| 1 of 2 instances of /web has stopped')
  })

  it('by its version in an upgrade', () => {
    const update = at(20, 'updateApp', { framework: 'marathon', app: { id: '/web', cmd: 'serve 2' } })
    const steps = stepsOf(runWith(40, [web(1), update]))
    expect(steps).toContain('Marathon stops 1 old instance of /web')
    expect(steps).not.toContain('of 2 instances')
  })
})

describe('a caption', () => {
  it('does not say that a scheduler without its data needs an offer', () => {
    const restart = at(40, 'restartScheduler', { framework, forgets: true })
    const steps = stepsOf(runWith(50, [web(2), at(30, 'crashScheduler', { framework }), restart]))
    expect(steps).toContain('Marathon has no record of /web | Marathon has forgotten /web')
    expect(steps).not.toMatch(/× 0|needs an offer/)
  })

  it('does not free the resources of an agent that is gone', () => {
    const steps = stepsOf(runWith(40, [web(3), onAgent(30, 'markAgentGone')]))
    expect(steps).toContain('The task’s resources have left the cluster with its agent.')
    expect(steps).not.toContain('free again as soon as')
  })

  it('mentions pings only if a master sends them', { tags: 'long' }, () => {
    const run = runWith(660, [web(2), at(20, 'crashMaster'), onAgent(30, 'powerOff'), at(40, 'restartMaster')], 2)
    const powerOff = chaptersOf(run).find(({ label }) => label === 'agent-1 loses power')
    const details = overviewIn('en', run.trace, run.scenario).detailsAt(powerOff?.id ?? '', run.end)
    for (const text of [stepsOf(run), stepsOf(run, 'messages'), details.join(' ')]) {
      expect(text).toContain('No master is leading, so none notices. The next master waits 10 min for the agent')
      expect(text).not.toContain('waits for missed pings')
    }
    expect(stepsOf(runWith(31, [onAgent(30, 'powerOff')]))).toContain('waits for missed pings')
  })

  it('does not call the notice of a disconnection a rejection', () => {
    const steps = stepsOf(runWith(40, [web(1), at(30, 'crashScheduler', { framework })]))
    expect(steps).toContain('The master marks Marathon as disconnected')
    expect(steps).not.toContain('rejects Marathon')
  })

  it('does not say that a lost kill stops an instance, nor that instances were missing', () => {
    const steps = stepsOf(runWith(70, [web(3), loseCall(29, 'KILL'), scale(2)]))
    expect(steps).toContain('Marathon asks to kill 1 instance of /web | This message never arrives')
    expect(steps).toMatch(/^\/web killed .*\n.*\/web has the requested number of instances/m)
  })

  it('says that an app is waiting for an offer only until one has arrived', () => {
    const statusesOf = (...actions: object[]) => [
      ...new Set(
        [...momentsOfNext(runWith(12, [...actions, web(1)]), OVERVIEW)]
          .filter(({ chapter }) => chapter?.subject === '/web')
          .map(({ chapter }) => chapter?.result),
      ),
    ]
    expect(statusesOf().slice(0, 3)).toEqual(['waiting for an offer', 'offer received', 'launching'])
    const loss = at(9, 'loseNext', { from: 'master', to: 'driver:marathon', name: 'ResourceOffersMessage' })
    expect(statusesOf(loss)).not.toContain('offer received')
  })

  it('does not describe the effect of a lost message', () => {
    expect(stepsOf(runWith(15, [loseCall(9, 'DECLINE'), web(1, { cpus: 8 })], 1))).toMatch(
      /Marathon declines agent-1 \| This message never arrives[^.]*\.$/m,
    )
  })

  it('counts the time to “unreachable” from the first of two faults', () => {
    const run = runWith(120, [web(1), at(30, 'cutLink', { between: ['master', 'agent-1'] }), onAgent(90, 'powerOff')])
    expect(run.rows(OVERVIEW).map(({ label }) => label)).toContain('the master marks agent-1 unreachable after 75.9 s')
  })
})

describe('a repeated status update', () => {
  const reboot = [web(3), onAgent(30, 'powerOff'), onAgent(40, 'restartAgent')]
  const repeatsIn = (run: Run) => resultRows(run, 5).filter(({ events }) => events?.kind === 'resend')

  it('follows its original with its real cause, and collapses into it', { tags: 'long' }, () => {
    const run = runWith(60, reboot)
    expect(stepsOf(run)).toMatch(
      /× 3 failed: .*\n(?:.*\n)?agent-1 repeats: .* The agent has just heard from the master/,
    )
    expect(stepsOf(run)).not.toContain('No acknowledgement came')
    const copies = run.rows(OVERVIEW).filter(({ events }) => events?.kind === 'resend')
    expect(copies.map(({ isRedundant }) => isRedundant)).toContain(true)
    expect(repeatsIn(run)).toEqual([])
  })

  it.each([
    ['the original', { from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' }],
    ['its acknowledgement', { from: 'driver:marathon', to: 'master', name: 'ACKNOWLEDGE' }],
  ])('keeps its row if %s was lost', (_, message) => {
    const run = runWith(50, [web(1), at(29, 'loseNext', message), at(30, 'failTask', { task: '/web' })], 1)
    expect(stepsOf(run)).toContain('No acknowledgement came')
    expect(run.rows(OVERVIEW).filter(({ isRedundant }) => isRedundant)).toEqual([])
  })
})

it('a lost launch says that the agent ignores the kill, which has the timeout’s card', { tags: 'long' }, () => {
  const run = runWith(400, [at(9, 'loseNext', { from: 'master', to: 'agent-1', name: 'RunTaskMessage' }), web(1)], 1)
  expect(stepsOf(run)).toContain(
    'asks to kill /web: ignored by agent-1 | Marathon asks to kill /web | The launch took too long.',
  )
  const { now, chapter } = momentAtRecord(run, run.end, OVERVIEW)
  const request = { ...now, owner: chapter?.owner }
  const [kill, again] = ['kill', 'killAgain'].map((kind) =>
    run.rows(OVERVIEW).find(({ events }) => events?.kind === kind),
  )
  expect(contentsOf(request, kill)).toMatchObject({ kind: 'wait', timer: 'launchTimeout' })
  expect(openWaitAfter(request, again)).toBeNull()
})

describe('what ends a wait stands directly above the offer', () => {
  function kindsAboveOffer(document: object): readonly (string | undefined)[] {
    const run = runOf({ version: 1, agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096' }], ...document })
    const chapter = chaptersOf(run).findLast(({ outcome, kind }) => outcome === 'running' && kind !== 'offer')
    const kinds = run.rows(OVERVIEW, run.end, chapter?.id).flatMap((row) => (row.hops[0] ? [row.events?.kind] : []))
    return kinds.slice(0, kinds.lastIndexOf('offer'))
  }

  it.each([8, 30])('a second revive at %i s', (seconds) => {
    const late = { framework: 'late' }
    const actions = [
      at(0, 'deliverAt', { message: 'driver:late#4', deliverMs: 4000 }),
      at(3, 'submitTasks', { ...late, tasks: [{ id: 't', cpus: 1, mem: 128, atMs: 3000, runMs: null }] }),
      at(3, 'revive', late),
      at(seconds, 'revive', late),
    ]
    const frameworks = [{ id: 'late', kind: 'batch', refuseMs: 120_000 }]
    expect(kindsAboveOffer({ frameworks, actions, untilMs: 40_000 }).at(-1)).toBe('revive')
  })

  it.each([15_000, 30_000])('an offer timeout of %i ms', (offerTimeoutMs) => {
    const frameworks = ['hoarder', 'marathon'].map((kind) => ({ id: kind, kind }))
    const actions = [web(1, { portDefinitions: [] })]
    expect(kindsAboveOffer({ master: { offerTimeoutMs }, frameworks, actions, untilMs: 70_000 }).at(-1)).toBe('rescind')
  })
})

it(
  'a replacement that is launched while others are still being killed stands below its offer',
  { tags: 'long' },
  () => {
    const incident = INCIDENTS.find(({ id }) => id === 'sick-watchman')
    const run = runOf({ ...incident?.document, untilMs: 80_000 })
    const rows = run.rows(OVERVIEW, run.end, chaptersOf(run).findLast(({ label }) => label.includes('loses'))?.id)
    const kinds = rows.map(({ events }) => events?.kind).filter((kind) => /^(?:offer|accept|launch)$/.test(kind ?? ''))
    expect(kinds.slice(0, 3)).toEqual(['offer', 'accept', 'launch'])
  },
)

describe('the name of a chapter', () => {
  it('is an event, and its first row does not repeat it', () => {
    const upgrade = at(40, 'updateApp', { framework, app: { id: '/web', env: { DEPLOYED_VERSION: '2' } } })
    const faults = [at(20, 'failTask', { task: '/web' }), at(50, 'failLaunches', { step: 'memory', app: '/web' })]
    const run = runWith(55, [web(1), ...faults, upgrade])
    expect(chaptersOf(run).map(({ label }) => label)).toEqual(
      expect.arrayContaining(['An instance of /web fails', 'Upgrade /web', 'New tasks run out of memory (/web)']),
    )
    expect(stepsOf(run)).toMatch(/^the process fails \|/m)
  })
})
