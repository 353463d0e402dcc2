// @vitest-environment happy-dom
import { act, fireEvent, screen, waitFor, within } from '@testing-library/react'
import { expect, it, onTestFinished, vi } from 'vitest'
import { COURSE, lessonAfter, LESSONS, loadBuiltInLesson } from '#features/lessons/content/lessons/index.ts'
import { learnerProgressStore, parseLearning } from '#features/lessons/store/learning/learning.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { Learn } from './Learn.tsx'

it('begins with the course, and lists every lesson once, in the order of Next lesson', async () => {
  await renderInApp(<Learn about={null} />)
  const course = await screen.findByRole('region', { name: 'The course' }, { timeout: 20_000 })
  const idsIn = (root: Element) =>
    [...root.querySelectorAll('[data-lesson]')].map((one) => one.getAttribute('data-lesson'))
  expect(idsIn(course)).toEqual(COURSE)
  expect(document.body.innerHTML).not.toMatch(/Lesson \d/)
  const further = idsIn(document.body).slice(COURSE.length)
  expect(further).toEqual(LESSONS.map(({ id }) => id).filter((id) => !COURSE.includes(id)))
  for (const ids of [COURSE, further]) expect(ids.map((id) => lessonAfter(id))).toEqual([...ids.slice(1), undefined])
})

it('keeps all the progress of someone who finished the course of 1.12, and recommends On call', async () => {
  const ids = ['demo', 'twelve-steps', 'three-reasons', 'upgrade', 'duplicate', 'who-is-next', 'half-the-cluster-free']
  const firstAnswers = { 0: { index: 0, isJudged: true } }
  const recordOf = async (id: string) => ({
    reached: (await loadBuiltInLesson(id)).parts.length,
    done: true,
    firstAnswers,
  })
  const lessons = Object.fromEntries(await Promise.all(ids.map(async (id) => [id, await recordOf(id)])))
  const { app } = await renderInApp(<Learn about={null} />)
  const learning = learnerProgressStore(app)
  act(() => learning.setState(parseLearning(JSON.stringify({ version: 1, lessons }))))
  const recommended = await screen.findByRole('button', { name: 'Start: On call' })
  expect(recommended.dataset.variant).toBe('primary')
  const completed = [...document.querySelectorAll<HTMLElement>('[data-progress=completed]')]
  expect(completed.map(({ dataset }) => dataset.lesson).toSorted()).toEqual(ids.toSorted())
  expect(learning.getState().lessons).toMatchObject(lessons)
})

it('exports, clears and imports the progress, and refuses other files', async () => {
  const saved = vi.spyOn(URL, 'createObjectURL')
  const download = vi.spyOn(HTMLAnchorElement.prototype, 'click').mockImplementation(() => undefined)
  onTestFinished(() => void vi.restoreAllMocks())
  const { app, user } = await renderInApp(<Learn about={null} />)
  const learning = learnerProgressStore(app)
  act(() => learning.setState({ predicted: { offered: { right: 1, wrong: 0 } } }))
  const { predicted } = learning.getState()
  await screen.findByRole('region', { name: 'Progress' })
  const progress = () => within(screen.getByRole('region', { name: 'Progress' }))
  const click = (name: string) => user.click(progress().getByRole('button', { name }))
  const openChooser = vi.spyOn(HTMLInputElement.prototype, 'click')
  const choose = async (content: BlobPart) => {
    await click('Import')
    fireEvent.change(openChooser.mock.contexts.at(-1), { target: { files: [new File([content], 'progress.json')] } })
  }

  await click('Export')
  expect(download).toHaveBeenCalledOnce()
  const exported = await (saved.mock.calls[0][0] as Blob).text()
  await click('Clear')
  expect(learning.getState().predicted).toEqual(predicted)
  await user.click(within(screen.getByRole('alert')).getByRole('button', { name: 'Clear' }))
  expect(learning.getState().predicted).not.toEqual(predicted)

  await choose('{"version":1,"kind":"lesson","parts":[]}')
  await progress().findByText('This file contains no lesson progress.')
  await choose(exported)
  await waitFor(() => expect(learning.getState().predicted).toEqual(predicted))
  expect(progress().getByRole('alert').textContent).toMatch(/^Imported the progress of \d+ lessons?\.$/)
})
