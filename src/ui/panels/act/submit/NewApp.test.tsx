// @vitest-environment happy-dom
// @module-tag long
import { TEXTS } from '#content/locales/allLanguages.ts'
import { PLAYGROUND } from '#content/scenarios/playground.ts'
import { appsAt } from '#facts/trace/seriesIndex.ts'
import { act, fireEvent, screen } from '@testing-library/react'
import { expect, it } from 'vitest'
import { fill, renderInApp } from '../../../render.fixture.tsx'
import { useOpenPanels } from '../../../widgets/context.ts'
import { ShortForm } from './NewApp.tsx'
import { SubmitDialog } from './SubmitDialog.tsx'

function Forms() {
  return useOpenPanels(({ dialog }) => dialog?.name === 'submit') ? <SubmitDialog about={null} /> : <ShortForm />
}

const field = (name: string) => screen.getByLabelText<HTMLInputElement>(name)
const press = (name: string) => act(async () => void fireEvent.click(screen.getByText(name)))
const pressedExample = () => document.querySelector('[aria-pressed=true]')?.textContent

async function open() {
  const page = await renderInApp(<Forms />, { link: '#/s/playground?v=1' })
  const { app, work, branch } = page
  const seek = (ms: number) =>
    act(async () => {
      app.intents.setPlaying(false)
      work()
      app.playback.seekTime(ms)
      work()
    })
  await seek(10_000)
  return { ...page, seek, submitted: () => branch().document.actions?.at(-1).app }
}

it('submits a plain app by default', async () => {
  const { submitted } = await open()
  expect(pressedExample()).toBe('Plain')
  await press('Submit app')
  expect(submitted()).toEqual({ id: '/web', cmd: 'sleep infinity', cpus: 1, mem: 512, instances: 3 })
})

it('fills in an example, keeps a typed name and image, and changes nothing before Submit', async () => {
  const { branch, seek, submitted } = await open()
  await press('Crashing')
  expect(field('Name').value).toBe('/crash')
  expect(screen.getByText(/exits with code 1 after 2 s/)).toBeTruthy()
  fill(field('Name'), 'shop')
  await press('Docker')
  expect([field('Name').value, field('Image').value, pressedExample()]).toEqual(['shop', 'nginx:1.27', 'Docker'])
  expect(screen.queryByText(/exits with code 1/)).toBeNull()
  fill(field('Image'), ' redis:7 ')
  await press('Docker')
  expect([field('Image').value, pressedExample(), branch().document]).toEqual([' redis:7 ', 'Docker', PLAYGROUND])

  await press('Submit app')
  expect(submitted()).toMatchObject({ id: '/shop', container: { docker: { image: 'redis:7' } } })
  expect([submitted().cmd, submitted().healthChecks[0].intervalSeconds]).toEqual([undefined, 5])
  await seek(30_000)
  expect(appsAt(branch().trace, branch().trace.ordinalAt(30_000))[0].point).toMatchObject({ running: 2, healthy: 2 })
  expect([field('Name').value, field('Image').value, pressedExample()]).toEqual(['/web', '', 'Plain'])
})

it.each([
  ['short', [], 'by rack (adds racks)'],
  ['full', ['More…'], /also puts the agents into racks/],
])('adds racks only when the %s form is submitted, in the same step of Undo', async (_, buttons, note) => {
  const { app, branch, submitted } = await open()
  fill(field('Balance'), 'rack')
  expect(screen.getByText('All 3 fit.')).toBeTruthy()
  for (const button of buttons) await press(button)
  expect(screen.getByText(note)).toBeTruthy()
  expect(screen.getByText(/GROUP_BY.* once every group has an instance/)).toBeTruthy()
  expect(screen.queryByText(/would have to wait|will wait/)).toBeNull()
  expect(branch().document).toEqual(PLAYGROUND)

  await press('Submit app')
  expect(branch().scenario.agents.map(({ attributes }) => attributes.rack)).toEqual(['a', 'b', 'a'])
  expect(submitted().constraints).toEqual([['rack', 'GROUP_BY', '2']])
  expect([field('Balance').value, app.store.getState().drafts]).toEqual(['', {}])
  act(app.intents.undo)
  expect(branch().document).toEqual(PLAYGROUND)
})

it('carries its values into the full dialog, whose own edits last until the app is submitted', async () => {
  const { app, submitted } = await open()
  await press('Docker')
  await press('More…')
  expect(screen.queryByText(/draft was restored/)).toBeNull()
  fill(field('Command'), './serve')
  await press('Cancel')
  fill(field('CPUs'), '2')
  fireEvent.click(field('Health check'))
  await press('More…')
  expect(screen.getByText(/draft was restored/)).toBeTruthy()
  await press('Submit app')
  const container = {
    type: 'DOCKER',
    docker: { image: 'nginx:1.27' },
    portMappings: [{ containerPort: 80, hostPort: 0 }],
  }
  const networks = [{ mode: 'container/bridge' }]
  expect(submitted()).toEqual({ id: '/nginx', container, networks, cmd: './serve', cpus: 2, mem: 256, instances: 2 })
  expect(app.store.getState().drafts).toEqual({})
})

it('names a wrong field, says how many instances fit, and takes its values to the full dialog', async () => {
  await open()
  fill(field('Name'), '<b>Web</b>')
  await press('Submit app')
  expect(document.activeElement).toBe(field('Name'))
  expect(screen.getByRole('alert').textContent).toBe(TEXTS.en.newApp['error.name'])
  fill(field('Name'), 'shop')
  fill(field('Memory'), '3 GB')
  fill(field('Instances'), '5')
  expect(document.body.textContent).toContain('Only 3 of 5')
  await press('More…')
  await press('JSON')
  const json = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'JSON' })
  expect(JSON.parse(json.value)).toMatchObject({ id: '/shop', mem: 3072, instances: 5 })
})

it('keeps typed amounts when an example is chosen, except the one that the example is about', async () => {
  await open()
  const amounts = () => ['CPUs', 'Memory', 'Instances'].map((name) => field(name).value)
  fill(field('CPUs'), '0.5')
  fill(field('Instances'), '9')
  await press('Docker')
  expect([amounts(), pressedExample()]).toEqual([['0.5', '256', '9'], 'Docker'])
  await press('Too big')
  expect([amounts(), pressedExample()]).toEqual([['6', '256', '9'], 'Too big'])
  await press('Plain')
  expect([amounts(), pressedExample()]).toEqual([['1', '512', '9'], 'Plain'])
})

it('opens with a size that fits a small cluster', async () => {
  await renderInApp(<Forms />, { link: '#/s/first-app?v=1&t=5000' })
  expect([field('Memory').value, field('Instances').value, pressedExample()]).toEqual(['128', '1', 'Plain'])
})

it('offers one instance per host, and says what a negative number of CPUs lacks', async () => {
  const { submitted } = await open()
  fill(field('CPUs'), '-1')
  expect(screen.getByRole('alert').textContent).toContain('above 0')
  fill(field('CPUs'), '1')
  fill(field('Balance'), screen.getByRole('option', { name: 'one per host' }).value)
  await press('Submit app')
  expect(submitted().constraints).toEqual([['hostname', 'UNIQUE']])
})
