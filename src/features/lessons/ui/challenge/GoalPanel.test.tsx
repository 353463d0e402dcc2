// @vitest-environment happy-dom
import { CHALLENGES } from '#features/lessons/content/gallery/lessons.ts'
import { askJudge, fixAt, GOAL, GOAL_LESSON } from '#features/lessons/store/learning/goalLesson.fixture.ts'
import { learnerProgressStore } from '#features/lessons/store/learning/learning.ts'
import { pressNext } from '#features/lessons/store/learning/lessonNext.ts'
import { beginLesson } from '#features/lessons/store/learning/lessonOpening.ts'
import { renderInApp } from '#ui/render.fixture.tsx'
import { useOpenPanels } from '#ui/widgets/context.ts'
import { act, screen, waitFor } from '@testing-library/react'
import { expect, it, vi } from 'vitest'
import { GoalPanel } from './GoalPanel.tsx'

const goal = {
  ...GOAL,
  rules: [{ kind: 'noNewAgents' }],
  hints: ['Look at {app}.'],
  cause: '{app} is too big.',
  solution: { ...GOAL.solution, text: 'Shrink {app}.' },
}
const ONE_GOAL = { ...GOAL_LESSON, parts: [{ moment: { atMs: 6000 }, goal }] }

async function openGoal(lesson = ONE_GOAL) {
  const page = await renderInApp(<GoalPanel lesson={lesson} goal={lesson.parts[0].goal} />)
  const { app, work, branch } = page
  vi.spyOn(app.workers, 'ask').mockImplementation(askJudge)
  const until = (check) => waitFor(() => (act(work), check()))
  act(() => void beginLesson(app, lesson))
  await until(() => screen.getByText('Not solved yet'))
  const add = (action) =>
    act(() => void app.intents.edit({ ...branch().document, actions: [...lesson.scenario.actions, action] }, 'Mine'))
  return { ...page, until, add }
}

const listedRules = () => [...document.querySelectorAll('[data-rule]')].map((rule) => rule.textContent)

it('lists a rule once it is broken, and the others on request', async () => {
  const { user, until, add } = await openGoal()
  expect(listedRules()).toEqual([])
  add({ atMs: 7000, do: 'addAgent', agent: { id: 'big', resources: 'cpus:8;mem:4096' } })
  await until(() => expect(listedRules()).toEqual([expect.stringMatching(/^Broken: No new/)]))
  await user.click(screen.getByRole('button', { name: '3 rules' }))
  expect(listedRules()).toHaveLength(3)
})

it('fills the placeholders of hints, the cause and the solution', async () => {
  const { app, user, until, add } = await openGoal()
  app.intents.setSettings({ reducedMotion: true })
  await user.click(screen.getByRole('button', { name: 'Hint 1 of 1' }))
  await until(() => screen.getByText('Look at /web.'))
  add(fixAt(7000))
  await until(() => screen.getByText('Shrink /web.'))
  expect(screen.queryByText('/web is too big.')).not.toBeNull()
})

it('says what it counts, and drops the rules once the goal is solved', async () => {
  const { app, user, until, add } = await openGoal()
  app.intents.setSettings({ reducedMotion: true })
  await until(() => screen.getByText(/you get 0 instances/))
  await user.click(screen.getByRole('button', { name: '3 rules' }))
  add(fixAt(7000))
  await until(() => screen.getByText('Solved'))
  expect(screen.queryByRole('button', { name: '3 rules' })).toBeNull()
  expect(listedRules()).toEqual([])
})

it('names the later action that an earlier one has replaced, and can keep it', async () => {
  const { app, user, until, add, branch } = await openGoal()
  app.intents.setSettings({ reducedMotion: true })
  const scale = { do: 'scaleApp', framework: 'marathon', app: '/web', force: true }
  add({ ...scale, atMs: 20_000, instances: 2 })
  // The card plays to the attempt’s result.
  await until(() => expect(app.store.getState().cursor.at).toBeGreaterThan(20_000))
  await until(() => expect(document.querySelector('[data-outcome=open]')).not.toBeNull())
  act(() => app.playback.seekTime(7000))
  act(() => void app.intents.act({ ...scale, instances: 3 }, 'Earlier'))
  const counts = () => branch().document.actions.map(({ instances }) => instances)
  expect(counts()).not.toContain(2)
  await user.click(await until(() => screen.getByRole('button', { name: 'Keep my later action' })))
  expect(counts()).toEqual(expect.arrayContaining([2, 3]))
})

it('does not record a goal that was solved before its card opened, as in somebody else’s link', async () => {
  localStorage.clear()
  const lesson = { ...ONE_GOAL, title: 'Received' }
  const Card = () => (useOpenPanels((open) => open.lesson) ? <GoalPanel lesson={lesson} goal={goal} /> : null)
  const { app, work } = await renderInApp(<Card />)
  vi.spyOn(app.workers, 'ask').mockImplementation(askJudge)
  const solved = { ...lesson.scenario, actions: [...lesson.scenario.actions, fixAt(7000)] }
  act(() => {
    app.intents.openDocument(solved, { name: '', base: null })
    beginLesson(app, lesson, { keepWorkspace: true })
  })
  await waitFor(() => (act(work), screen.getByText('Solved')))
  expect(learnerProgressStore(app).getState().lessons).toEqual({})
})

it('says that Next has skipped a goal that is not reached', async () => {
  const { app, until } = await openGoal({ ...ONE_GOAL, parts: [...ONE_GOAL.parts, { text: 'Afterwards.' }] })
  app.intents.setSettings({ reducedMotion: true })
  act(() => void pressNext(app))
  await until(() => expect(app.panels.getState().part).toBe(1))
  expect(app.store.getState().notices.map(({ key }) => key)).toContain('notice.goalSkipped')
})

it('explains a workaround, and lets the learner compare it with the sample solution', { tags: 'long' }, async () => {
  const { app, user, until, add } = await openGoal(CHALLENGES.find(({ id }) => id === 'dead-node'))
  app.intents.setSettings({ reducedMotion: true })
  await until(() => expect(app.panels.getState().isSeekingPart).toBe(false))
  add({ atMs: 40_001, do: 'restartApp', framework: 'marathon', app: '/web' })
  await until(() => screen.getByText('Solved'))
  await until(() => screen.getByText(/only a workaround/))
  expect(document.body.textContent).toMatch(/Restart \/web at 40.*only a workaround.*Sample solution.*Trade-off/s)
  await user.click(screen.getByRole('button', { name: 'Watch sample solution' }))
  await until(() => screen.getByText('You are watching the sample solution'))
  await user.click(screen.getByRole('button', { name: 'Back to your solution' }))
  await until(() => screen.getByText('Solved'))
})
