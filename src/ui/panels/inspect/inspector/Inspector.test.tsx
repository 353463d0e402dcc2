// @vitest-environment happy-dom
import { TEXTS } from '#content/locales/allLanguages.ts'
import { bcsCluster, gameProcess } from '#content/scenarios/bcs.ts'
import { openScenarioInput } from '#store/links/opening.ts'
import { MESSAGE_ENTRIES } from '#model/messages/index.ts'
import { act, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { useSession } from '../../../widgets/context.ts'
import { renderInApp } from '../../../render.fixture.tsx'
import { OfferWhy } from '../../explain/why/OfferWhy.tsx'
import { Machine } from '../machine/Machine.tsx'
import { Fields } from './Fields.tsx'
import { Inspector } from './Inspector.tsx'
import { Receipt } from './Receipt.tsx'

it('explains in Chinese where the simulation is simpler than Mesos', async () => {
  const { receipt } = MESSAGE_ENTRIES.find((entry) => entry.receipt.simplified !== undefined)
  await renderInApp(<Receipt receipt={receipt} />, { lang: 'zh' })
  const text = screen.getByRole('region').textContent
  const [en, zh] = [TEXTS.en.simplifications, TEXTS.zh.simplifications]
  expect(text).toContain(zh[Object.keys(en).find((key) => en[key] === receipt.simplified)])
  expect(text).not.toContain(receipt.simplified)
})

it('does not count hidden ids towards the limit of fields', async () => {
  const ids = Object.fromEntries(Array.from({ length: 30 }, (_, n) => [`update${n}`, { uuid: 'u' }]))
  await renderInApp(<Fields body={{ ...ids, state: 'TASK_LOST' }} />)
  expect(screen.getByRole('definition').textContent).toBe('TASK_LOST')
})

/** Renders a panel at the end of a changed `first-app`, with the first message of a name selected. */
async function renderSelected(panel, message: string, changes: object) {
  const OnceSelected = () => (useSession(({ selection }) => selection) ? panel : null)
  const { app, work, branch } = await renderInApp(<OnceSelected />)
  await act(async () => {
    expect(openScenarioInput(app.opener, { ...branch().document, ...changes })).toBe(true)
    work()
    const { trace } = branch()
    app.playback.jumpToRecord(trace.count - 1)
    const ordinal = trace.at.findIndex((_, i) => trace.typeOf(i) === 'sent' && trace.nameAt(i) === message)
    app.intents.select({ kind: 'record', ordinal })
  })
  return app
}

it.each([
  [1, false],
  [2, true],
])(
  'shows Marathon’s checks on an ACCEPT only while an instance still waits (%i wanted)',
  async (instances, isShown) => {
    const app = { id: '/a', cmd: 'sleep 99', cpus: 1, mem: 128, instances }
    await renderSelected(<Inspector />, 'ACCEPT', {
      actions: [{ atMs: 8400, do: 'submitApp', framework: 'marathon', app }],
    })
    expect(screen.queryByRole('table') !== null).toBe(isShown)
  },
)

it('explains the selected offer, however many newer ones there are', async () => {
  await renderSelected(<OfferWhy />, 'DECLINE', {
    agents: [{ id: 'node', count: 70 }],
    frameworks: [{ id: 'b', kind: 'batch', startAtMs: 5000 }],
    actions: [],
    untilMs: 8000,
  })
  expect(screen.getByRole<HTMLSelectElement>('combobox').selectedIndex).toBe(60)
})

it('does not take the state machine of a process with a longer name', async () => {
  const actions = ['game1', 'game', 'game2'].map((name) => {
    const process = { ...gameProcess(), metadata: { name, namespace: 'play' } }
    return { atMs: 4000, do: 'submitProcess', framework: 'bcs', process }
  })
  const app = await renderSelected(<Machine />, 'SUBSCRIBE', {
    ...bcsCluster({ checkPhaseMs: 1 }),
    actions,
    untilMs: 12_000,
  })
  const shownApp = () => document.querySelector('[data-machine-row^="bcs/app:"]')?.getAttribute('data-machine-row')
  // The process does not exist yet at the selected row.
  expect(shownApp()).toBeUndefined()
  act(() => app.intents.select({ kind: 'component', id: 'bcs' }))
  act(() => app.highlight.toggleOwner({ framework: 'bcs', app: 'game' }))
  expect(shownApp()).toBe('bcs/app:game')
})

const CONTAINER = { name: 'one', resources: { cpus: 0.5, mem: 64 }, exec: { command: { shell: 'serve' } } }

it.each([
  ['launcher/executor.cpp', 'apps', { cmd: 'serve' }],
  ['docker/executor.cpp', 'apps', { container: { type: 'DOCKER', docker: { image: 'nginx' } } }],
  ['launcher/default_executor.cpp', 'pods', { containers: [CONTAINER] }],
])('cites %s for the fork of its executor', async (file, kind, definition) => {
  const request = { method: 'POST', path: `/v2/${kind}`, body: { id: '/a', ...definition } }
  await renderSelected(<Inspector />, 'fork', {
    agents: [{ id: 'a', resources: 'cpus:4;mem:2048;disk:1000;ports:[31000-32000]' }],
    actions: [{ atMs: 8400, do: 'request', framework: 'marathon', ...request }],
    untilMs: 20_000,
  })
  expect(document.querySelector('a[href*=github]')?.getAttribute('href')).toContain(`/src/${file}#L`)
  expect(document.querySelector('h2')?.textContent === 'docker run').toBe(file.startsWith('docker'))
  expect(document.body.textContent.includes('a nested container is started directly')).toBe(kind === 'pods')
})
