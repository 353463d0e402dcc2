// @vitest-environment happy-dom
import { act, screen } from '@testing-library/react'
import { describe, expect, it } from 'vitest'
import { GALLERY_LINKS } from '#features/lessons/content/gallery/links.fixture.ts'
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { descriptionOf, fill, renderInApp } from '../../../render.fixture.tsx'
import { ScaleDialog } from '../scale/ScaleDialog.tsx'
import { SubmitDialog } from './SubmitDialog.tsx'

const field = (name: string) => screen.getByRole<HTMLInputElement>('textbox', { name })
const tab = (name: string) => screen.getByRole('tab', { name })
const dialogText = () => screen.getByRole('dialog').textContent

describe('the submit dialog', () => {
  it(
    'keeps text that is not valid JSON, and shows the position of the error in the form',
    { tags: 'long' },
    async () => {
      const { user } = await renderInApp(<SubmitDialog about={null} />)
      await user.click(tab('JSON'))
      fill(field('JSON'), '{"id":"/x",')
      await user.click(tab('Form'))
      expect(dialogText()).toContain('line 1, column 12')
      await user.click(tab('JSON'))
      expect(field('JSON').value).toBe('{"id":"/x",')
    },
  )

  it('edits one document in the form and as JSON, without losing a key', { tags: 'long' }, async () => {
    const { user, branch } = await renderInApp(<SubmitDialog about={null} />, { link: '#/s/first-app?v=1&at=240' })
    await user.click(tab('JSON'))
    fill(field('JSON'), '{"id":"/by-json","cmd":"sleep 5","cpus":0.1,"mem":32,"labels":{"team":"a"}}')
    await user.click(tab('Form'))
    expect(field('ID').value).toBe('/by-json')
    fill(field('Memory, MB'), '64')
    await user.click(tab('JSON'))
    const edited = { mem: 64, labels: { team: 'a' } }
    expect(JSON.parse(field('JSON').value)).toMatchObject(edited)
    await user.click(screen.getByRole('button', { name: 'Submit app' }))
    expect(branch().document.actions.find(({ app }) => app?.id === '/by-json').app).toMatchObject(edited)
  })

  it('keeps the form from changing the digits of a variable', { tags: 'long' }, async () => {
    const { user } = await renderInApp(<SubmitDialog about={null} />)
    await user.click(tab('JSON'))
    fill(field('JSON'), '{"id":"/x","cmd":"run","cpus":1.0,"env":{"PYTHON":3.10}}')
    await user.click(tab('Form'))
    expect(dialogText()).toMatch(/write "3.10", in quotes.*Add them in the JSON first/)
    await user.click(tab('JSON'))
    fill(field('JSON'), '{"id":"/x","cmd":"run","cpus":1.0,"env":{"PYTHON":"3.10"}}')
    await user.click(tab('Form'))
    expect(field('Value of PYTHON').value).toBe('3.10')
  })

  it('warns about what Marathon accepts in silence', { tags: 'long' }, async () => {
    const { user } = await renderInApp(<SubmitDialog about={null} />)
    await user.click(tab('JSON'))
    const container = { type: 'DOCKER', docker: { image: 'dns' }, portMappings: [{ containerPort: 53 }], mem: 64 }
    fill(field('JSON'), JSON.stringify({ id: '/dns', container, dependencies: ['/db'] }))
    expect(dialogText()).toMatch(/deletes port mappings.*has the id "\/db".*move it to the top level/)
  })

  it('shows that the app would wait, and collapses the other warnings', async () => {
    const { user } = await renderInApp(<SubmitDialog about={null} />, { link: '#/s/first-app?v=1&at=240' })
    await user.click(tab('JSON'))
    fill(field('JSON'), JSON.stringify({ id: '/big', cmd: 'serve', cpus: 99, dependencies: ['/db'], memory: 64 }))
    const collapsed = screen.getByText('2 more warnings').closest('details')!
    expect([collapsed.open, collapsed.querySelectorAll('p').length]).toEqual([false, 2])
    expect(collapsed.previousElementSibling!.textContent).toMatch(/will wait.*99 CPUs/)
  })

  it('shows Marathon’s own error at the field, and can send the app all the same', { tags: 'long' }, async () => {
    const { user, work, branch } = await renderInApp(<SubmitDialog about={null} />, {
      link: '#/s/first-app?v=1&at=240',
    })
    fill(field('CPUs'), 'much')
    expect(descriptionOf(field('CPUs'))).toMatch(/^Enter a number.*must be a number \(error\.expected\.jsnumber\)/)
    fill(field('CPUs'), '-1')
    expect(descriptionOf(field('CPUs'))).toMatch(/too small \(error\.min\)/)
    expect(dialogText()).toContain('422')
    await user.click(screen.getByRole('button', { name: 'Submit anyway' }))
    work()
    const { trace } = branch()
    expect(trace.name.includes(trace.stringIndexOf('422'))).toBe(true)
  })

  it('submits the example of a pod, and shows the errors of a pod with their lines', { tags: 'long' }, async () => {
    const { user, branch } = await renderInApp(<SubmitDialog about={null} />, { link: '#/s/first-app?v=1&at=240' })
    await user.click(screen.getByRole('button', { name: 'Pod' }))
    const example = field('JSON').value
    fill(field('JSON'), example.replace('"sidecar"', '"web"'))
    expect(dialogText()).toMatch(/7: \/containers: container names must be unique/)
    fill(field('JSON'), example)
    await user.click(screen.getByRole('button', { name: 'Submit pod' }))
    expect(branch().document.actions).toContainEqual(
      expect.objectContaining({ method: 'POST', path: '/v2/pods', body: JSON.parse(example) }),
    )
  })

  it('reports an error of the whole app', { tags: 'long' }, async () => {
    await renderInApp(<SubmitDialog about={null} />)
    fill(field('Command'), '')
    expect(dialogText()).toContain("AppDefinition must either contain one of 'cmd' or 'args'")
  })
})

it(
  'shows an app’s own settings for an update, clears a removed list, and overrides its deployment',
  { tags: 'long' },
  async () => {
    const { link } = GALLERY_LINKS.find(({ id, run }) => id === 'impossible-spread' && run === 'shows')!
    const { user, branch } = await renderInApp(<SubmitDialog about="/spread" />, { link })
    const constraints = screen.getByRole<HTMLInputElement>('textbox', { name: /^Constraints/ })
    expect(constraints.value).toBe('rack, GROUP_BY, 2')
    fill(constraints, '')
    await user.click(screen.getByRole('button', { name: 'Update app' }))
    expect(branch().document.actions.at(-1)).toMatchObject({ do: 'updateApp', force: true, replace: true })
    expect(branch().document.actions.at(-1).app).not.toHaveProperty('constraints')
  },
)

it('shows the whole definition for an update, and resets a key that was removed', { tags: 'long' }, async () => {
  const { link } = GALLERY_LINKS.find(({ id, run }) => id === 'never-ready' && run === 'shows')!
  const { user, branch } = await renderInApp(<SubmitDialog about="/web" />, { link })
  await user.click(screen.getByRole('tab', { name: 'JSON' }))
  const json = screen.getByRole<HTMLTextAreaElement>('textbox', { name: 'JSON' })
  const { readinessChecks, ...rest } = JSON.parse(json.value)
  expect([readinessChecks.length, rest.portDefinitions.length, rest.backoffFactor]).toEqual([1, 1, undefined])
  fill(json, JSON.stringify(rest))
  await user.click(screen.getByRole('button', { name: 'Update app' }))
  expect(branch().document.actions.findLast((action) => action.do === 'updateApp')).toEqual(
    expect.objectContaining({ replace: true, app: rest }),
  )
})

describe('an earlier draft', () => {
  it('does not block the scale dialog when its app is gone', async () => {
    const { app } = await renderInApp(<ScaleDialog about={null} />, { link: '#/s/first-app?v=1&at=240' })
    act(() => app.intents.setDraft('scale ', '{"id":"/gone"}'))
    expect(screen.getByRole<HTMLSelectElement>('combobox').value).toBe('/my-app')
  })
})

it.each([
  ['slave_public', true],
  ['', false],
  ['*', false],
])(
  'in a challenge, an update to the roles "%s" is reported as no change: %s',
  { tags: 'long' },
  async (roles, isSame) => {
    const { link } = GALLERY_LINKS.find(({ id }) => id === 'wrong-role')
    const { app, user } = await renderInApp(<SubmitDialog about="/lb" />, { link })
    act(() => app.panels.setState({ lesson: CHALLENGES.find(({ id }) => id === 'wrong-role') }))
    fill(screen.getByLabelText('Accepted resource roles'), roles)
    await user.click(screen.getByRole('button', { name: 'Update app' }))
    expect(app.store.getState().notices.some(({ key }) => key === 'notice.unchanged')).toBe(isSame)
  },
)
