// @vitest-environment happy-dom
// @module-tag long
import { flowSheetOf } from '#views/flow/sheet.ts'
import { podTaskId } from '#model/marathon/ids.ts'
import { builtIn } from '#store/links/builtIn.ts'
import { currentBranch } from '#store/session/session.ts'
import { act } from '@testing-library/react'
import { describe, expect, it } from 'vitest'
import { renderInApp } from '../render.fixture.tsx'
import { taskName } from './ComponentDetails.tsx'
import { Heads } from './Heads.tsx'
import { useLanes } from './useLanes.ts'

const WEB = { id: '/web', cmd: './serve', cpus: 1, mem: 512, instances: 1 }
const BATCH = { id: 'batch', kind: 'batch', role: 'batch', suppressWhenIdle: true, tasks: [] }
const submit = (atMs, app) => ({ atMs, do: 'submitApp', framework: 'marathon', app: { ...WEB, ...app } })

function Boxes({ width }) {
  return <Heads lanes={useLanes(width)} />
}

const boxOf = (id: string) => document.querySelector(`[data-head="${id}"]`)
const textOf = (id: string) => boxOf(id).textContent.replace(/\s+/g, ' ')

async function boxesOf(actions, { width = 1050, batch = BATCH, hidesCauses = false, scenario = {} } = {}) {
  const { app, work } = await renderInApp(<Boxes width={width} />)
  const agents = [{ id: 'agent', count: 2, resources: 'cpus:4;mem:4096;disk:1000;ports:[31000-32000]' }]
  const frameworks = [{ id: 'marathon', kind: 'marathon' }, batch]
  const seek = (ms: number) =>
    act(() => {
      for (let round = 0; round < 3; round += 1) {
        app.intents.setPlaying(false)
        app.playback.seekTime(ms)
        work()
      }
    })
  act(() =>
    app.intents.openDocument(
      { version: 1, untilMs: 200_000, agents, frameworks, actions, ...scenario },
      { name: '', base: null },
    ),
  )
  seek(40_000)
  if (hidesCauses)
    act(() => app.panels.setState({ lesson: { parts: [{ subjects: [], goal: { cause: '' } }] }, part: 0 }))
  const { rows } = flowSheetOf(currentBranch(app.store.getState()))
  const seekRow = (matches) => act(() => app.playback.jumpToRecord(rows.find(matches).stop))
  return { seek, seekRow }
}

describe('a host', () => {
  it('is hatched from the offer to the answer, and reserved until the launch', async () => {
    const { seekRow } = await boxesOf([submit(7000)])
    const countsAt = (kind) => {
      seekRow((row) => row.kind === kind && row.fromMs >= 7000)
      return ['[data-offered-to=marathon]', '[data-reserved]', '[data-task]'].map(
        (selector) => document.querySelectorAll(selector).length,
      )
    }
    expect(countsAt('offer')).toEqual([2, 0, 0])
    expect(textOf('agent-1')).toMatch(/offered to Marathon.*4 GB offered/)
    expect(countsAt('accept').slice(1)).toEqual([1, 0])
    expect(countsAt('launch')).toEqual([0, 0, 1])
  })

  const SHORT_OF_MEMORY = [submit(7000, { mem: 3000, instances: 2 }), submit(20_000, { id: '/api', mem: 2048 })]

  it('draws a request for more than its free memory, in one unit', async () => {
    await boxesOf(SHORT_OF_MEMORY)
    expect(textOf('agent-1')).toContain('Memory: 1.07 GB free, /api needs 2 GB')
    expect(boxOf('agent-1').querySelector('[data-memory="3000"] [data-needed="2048"]')).not.toBeNull()
  })

  it('names the app of a request in a narrower box too', async () => {
    await boxesOf(SHORT_OF_MEMORY, { width: 520 })
    expect(boxOf('agent-1').querySelector('[data-memory] text').textContent).toMatch(/^\/?api\b.*2\sGB$/)
  })

  it('has no free memory in its accessible name while it is powered off', async () => {
    await boxesOf([{ atMs: 30_000, do: 'powerOff', agent: 'agent-1' }])
    const nameOf = (id) => boxOf(id).querySelector('[data-memory]').getAttribute('aria-label')
    expect([nameOf('agent-1'), nameOf('agent-2')]).toEqual([
      expect.not.stringContaining('free'),
      expect.stringContaining('free'),
    ])
  })

  it('drops a request as soon as its app is updated', async () => {
    const update = { atMs: 27_000, do: 'updateApp', framework: 'marathon', app: { id: '/api', mem: 256 }, force: true }
    const { seek, seekRow } = await boxesOf([...SHORT_OF_MEMORY, update])
    seek(26_900)
    expect(textOf('agent-1')).toContain('needs 2 GB')
    seekRow(({ kind, fromMs }) => kind === 'revive' && fromMs >= 27_000)
    expect(textOf('marathon')).toContain('waiting')
    expect(textOf('agent-1')).not.toContain('needs')
  })

  it('shows its CPUs as free below a filter that causes no wait', async () => {
    await boxesOf(SHORT_OF_MEMORY)
    expect(boxOf('agent-1').querySelector('[data-filter]').textContent).toMatch(/^3\sCPUs free/)
  })

  it('shows memory and offers in an exercise, but not the request', async () => {
    const { seekRow } = await boxesOf(SHORT_OF_MEMORY, { hidesCauses: true })
    expect(textOf('agent-1')).toContain('1.07 GB free')
    expect(document.querySelector('[data-needed]')).toBeNull()
    seekRow(({ kind, fromMs }) => kind === 'offer' && fromMs >= 20_000)
    expect(document.querySelectorAll('[data-offered-to=marathon]')).toHaveLength(2)
  })
})

it('a decline filter covers its host’s free CPUs only while work waits', async () => {
  const { seek } = await boxesOf([], { scenario: builtIn('declined-offers') })
  const filters = () => [...document.querySelectorAll('[data-host] [data-filter]')].map((one) => one.textContent)
  seek(20_000)
  expect(filters()).toEqual(Array(3).fill(expect.stringMatching(/decline filter until 3[01](\.\d)?\ss/)))
  seek(35_000)
  expect(filters()).toEqual([])
})

it('a pod’s tasks are named after their containers', () => {
  const id = podTaskId('shop.instance-00000000-0000-0000-0000-000000000000', 'proxy', 1)
  expect(taskName({ name: '/shop', version: '' }, id)).toBe('/shop (proxy)')
})

describe('a scheduler', () => {
  it('counts a single waiting instance if others are running', async () => {
    await boxesOf([submit(7000, { instances: 3, constraints: [['hostname', 'UNIQUE']] })])
    expect(textOf('marathon')).toContain('/web × 1 waiting')
  })

  it('says that its share is only offered, and of which resource', async () => {
    const batch = { id: 'batch', kind: 'hoarder', role: 'batch', startAtMs: 15_000 }
    await boxesOf([submit(7000, { instances: 2 }), submit(20_000, { id: '/api' })], { batch })
    expect(textOf('marathon')).toMatch(/25% share2 of 8 CPUs\/api waiting/)
    expect(textOf('batch')).toMatch(/100% share100% of diskonly offered/)
    expect(document.querySelectorAll('[data-offered-to=batch]')).toHaveLength(2)
  })

  it('names the offered resource if its tasks mostly use another', async () => {
    const tasks = [{ id: 'train', count: 1, cpus: 1, mem: 256, runMs: 100_000 }]
    const agents = [{ id: 'agent', resources: 'cpus:8;mem:8192;disk:1000;ports:[31000-32000]' }]
    await boxesOf(
      [
        submit(7000, { instances: 3 }),
        { atMs: 7000, do: 'submitTasks', framework: 'batch', tasks },
        submit(10_000, { id: '/api', cpus: 9 }),
        { atMs: 20_000, do: 'submitTasks', framework: 'batch', tasks: [{ ...tasks[0], id: 'huge', cpus: 9 }] },
        { atMs: 20_500, do: 'loseNext', from: 'batch', to: 'master', name: 'DECLINE' },
      ],
      { scenario: { agents } },
    )
    expect(textOf('batch')).toMatch(/1 of 8 CPUs\+ disk offered/)
  })

  it('divides its share by its weight, and is marked when it wins', async () => {
    const tasks = [{ id: 'train', count: 30, cpus: 1, mem: 256, runMs: 8000 }]
    const { seek, seekRow } = await boxesOf([
      submit(7000, { instances: 3 }),
      { atMs: 10_000, do: 'setWeight', role: 'batch', weight: 3 },
      { atMs: 20_000, do: 'submitTasks', framework: 'batch', tasks },
      submit(22_000, { id: '/api', instances: 3 }),
    ])
    seek(26_500)
    expect(textOf('batch')).toContain('21% share5 of 8 CPUs ÷ 3')
    expect(document.querySelector('[data-winner]')).toBeNull()
    seekRow(({ kind, turn, fromMs }) => kind === 'offer' && turn && fromMs > 26_500)
    expect(document.querySelector('[data-winner]')).toBe(boxOf('batch'))
    expect(textOf('batch')).toContain('lowest share')
  })

  it('counts the serving instances during an upgrade, whose versions differ only in their label', async () => {
    const healthChecks = [{ protocol: 'COMMAND', command: { value: 'true' }, delaySeconds: 10, intervalSeconds: 10 }]
    const update = { atMs: 20_000, do: 'updateApp', framework: 'marathon', app: { id: '/web', healthChecks } }
    const { seek } = await boxesOf([submit(7000, { instances: 2 }), update])
    seek(26_000)
    expect(textOf('marathon')).toContain('/web 2 serving')
    expect(document.querySelector('[data-block=serving]').textContent).toContain('v1')
    expect(document.querySelector('[data-old]')).toBeNull()
  })
})

describe('a belief', () => {
  const LONG = '/production/payments/checkout-service-web'
  const cutOff = ['agent-1', 'agent-2'].map((id) => ({ atMs: 20_000, do: 'cutLink', between: [id, 'master'] }))
  const powerOff = ['agent-1', 'agent-2'].map((agent) => ({ atMs: 20_000, do: 'powerOff', agent }))

  it.each([
    [1050, ['/web', '/db'], powerOff, 40_000, /thinks \/web and \/db run on /],
    [1050, [LONG], powerOff, 40_000, /thinks check\S*…\S*web runs on agent-\d/],
    [390, ['/a', '/b', '/c', '/d', '/e'].map((id) => `${id}-service`), powerOff, 40_000, /thinks 5 apps run/],
    [390, ['/mailer'], cutOff, 130_000, /lost contact with \/mailer/],
  ])('at %i px about %j keeps its verb', async (width, ids, faults, atMs, expected) => {
    const { seek } = await boxesOf([...ids.map((id) => submit(7000, { id })), ...faults], { width })
    seek(atMs)
    expect(textOf('marathon')).toMatch(expected)
  })
})
