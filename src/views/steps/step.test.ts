import AGENT_TEXTS from '#content/locales/en/agentMessages.ts'
import MASTER_TEXTS from '#content/locales/en/masterMessages.ts'
import { describe, expect, it } from 'vitest'
import { runOf, WORDS } from '../diagram/diagram.fixture.ts'
import { DEPTHS, stepThrough } from './steps.fixture.ts'

const APP = { id: '/web', cmd: 'serve --password=hunter2', cpus: 1, mem: 512, env: { instances: 'hunter2' } }

function stepsOf(depth: keyof typeof DEPTHS, ...actions: object[]) {
  const run = runOf({
    version: 1,
    untilMs: 130_000,
    agents: [{ id: 'agent-1', resources: 'cpus:4;mem:4096;ports:[31000-32000]' }],
    frameworks: [{ id: 'marathon', kind: 'marathon' }],
    actions: [{ atMs: 10_000, do: 'submitApp', framework: 'marathon', app: APP }, ...actions],
  })
  const stops = stepThrough(run, { ...DEPTHS[depth], follow: { kind: 'all' } }, WORDS)
  return (label: string) => stops.filter(({ row }) => row.label.includes(label)).map(({ step }) => step)
}

describe('the caption of a step', () => {
  const inside = stepsOf('inside')

  it('has its place in the launch, the names of the run, a reason and fields', () => {
    expect(inside('RegisterExecutorMessage')).toMatchObject([
      {
        chapter: 'Submit /web',
        place: 'between steps 7 and 8',
        headline: 'The executor registers with agent-1',
        why: expect.stringContaining('holds tasks back'),
        fields: [{ key: 'executorId' }, { key: 'frameworkId', value: expect.stringContaining('Marathon') }],
      },
    ])
  })

  it.each(['RunTaskMessage', 'UPDATE_FRAMEWORK', 'RECONCILE'])('tells the two purposes of %s apart', (name) => {
    expect(new Set(inside(name).map(({ why }) => why)).size).toBe(2)
  })

  it(
    'knows that the Docker executor is a process of the host, which creates the container later',
    { tags: 'long' },
    () => {
      const app = { id: '/nginx', container: { type: 'DOCKER', docker: { image: 'nginx' } } }
      const steps = stepsOf('wire', { atMs: 60_000, do: 'submitApp', framework: 'marathon', app })('')
      const reasons = steps.filter(({ chapter }) => chapter.includes('/nginx')).map(({ why }) => why)
      const patterns = [
        /as a process of the host/,
        /does not exist yet/,
        /executor’s process/,
        /docker run/,
        /to resize/,
      ]
      for (const pattern of patterns) expect(reasons).toContainEqual(expect.stringMatching(pattern))
      const withoutDocker = steps.filter(({ chapter }) => chapter.includes('/web')).map(({ why }) => why)
      for (const text of [
        AGENT_TEXTS['purpose.registerExecutor'],
        AGENT_TEXTS['purpose.launch'],
        MASTER_TEXTS['purpose.runTask'],
      ]) {
        expect(withoutDocker.join()).toContain(text)
        expect(reasons.join()).not.toContain(text)
      }
    },
  )

  it('says that an executor aborts if it is to kill a task that it never got', () => {
    const run = runOf({
      version: 1,
      untilMs: 20_000,
      agents: [{ id: 'a', resources: 'cpus:4;mem:4096' }],
      frameworks: [{ id: 'f', kind: 'batch', tasks: [{ id: 't', cpus: 1, mem: 64, runMs: 60_000 }] }],
      actions: [
        { atMs: 0, do: 'loseNext', from: 'a', to: 'execdriver:t@a', name: 'RunTaskMessage' },
        { atMs: 10_000, do: 'killTask', framework: 'f', task: 't' },
      ],
    })
    const headlines = stepThrough(run, DEPTHS.wire, WORDS).map(({ step }) => step.headline)
    expect(headlines).toContain('The executor aborts')
  })

  it('shows neither the command nor the environment', () => {
    expect(JSON.stringify(stepsOf('wire')(''))).not.toContain('hunter2')
  })

  it('does not say that a lost message arrives, and tells its retry', () => {
    const loss = { atMs: 10_500, do: 'loseNext', from: 'agent-1', to: 'master', name: 'StatusUpdateMessage' }
    const headlines = stepsOf('inside', loss)('TASK_STARTING').map(({ headline }) => headline)
    expect(headlines).toContain('TASK_STARTING never reaches the master')
    expect(headlines).toContain('agent-1 sends TASK_STARTING again')
    expect(headlines).not.toContain('agent-1 reports TASK_STARTING to the master')
  })

  it('gives a kill no place in a launch', () => {
    const kill = stepsOf('inside', { atMs: 20_000, do: 'destroyApp', framework: 'marathon', app: '/web' })
    expect(new Set(kill('TASK_KILLED').map(({ place }) => place))).toEqual(new Set(['']))
  })

  it('tells what a returned agent has listed from its own report, and from the repetition', { tags: 'long' }, () => {
    const outage = [
      { atMs: 20_000, do: 'powerOff', agent: 'agent-1' },
      { atMs: 120_000, do: 'restartAgent', agent: 'agent-1' },
    ]
    const headlines = stepsOf('inside', ...outage)('TASK_FAILED').map(({ headline }) => headline)
    expect(headlines.filter((headline) => /^(?:agent-1|The master has)/.test(headline))).toEqual([
      expect.stringMatching(/^The master has found web\.\w+ again, as TASK_FAILED$/),
      'agent-1 reports TASK_FAILED to the master',
      'agent-1 sends TASK_FAILED again',
    ])
  })

  it('explains the latest state of an update only in the deeper views', () => {
    const run = runOf('first-app')
    const textAt = (view) =>
      stepThrough(run, view, WORDS)
        .map(({ row, step }) => `${row.label} ${step.why}`)
        .join()
    expect(textAt(DEPTHS.inside)).toContain('latest state')
    expect(textAt(DEPTHS.overview)).not.toContain('latest state')
  })

  it('does not take a slow callback for a restart', { tags: 'long' }, () => {
    const stops = stepThrough(runOf('idea-7-freed-before-ack'), { depth: 2, follow: { kind: 'all' } }, WORDS)
    const { step } = stops.find(({ row }) => row.label === 'a slow callback returns')
    expect(step.headline).toBe('slow has finished a slow callback')
  })

  it('lets the daemon start a process of BCS, not the executor', () => {
    const headlines = stepThrough(runOf('bcs-launch'), DEPTHS.inside, WORDS).map(({ step }) => step.headline)
    expect(headlines).toContain('The executor asks the daemon to start game.0')
    expect(headlines.join()).not.toContain('The executor starts')
  })
})
