import { expect, it } from 'vitest'
import { lessonOf, submit } from './lessons.fixture.ts'
import { redactLesson } from './lessonSecrets.ts'

const container = { type: 'DOCKER', docker: { image: 'postgres' } }

function sharedVariables(text, env, where) {
  const task = { text, solution: submit({ id: '/db', container, env }), event: { type: 'action', where } }
  return redactLesson(lessonOf([], { task }), []).lesson.parts[0].task.solution.app.env
}

it.each(['POSTGRES_PASSWORD', 'LOGIN'])('replaces %s if the task waits only for an image of the same name', (name) => {
  for (const where of [{ 'app.container.docker.image': 'postgres' }, { do: 'submitApp' }]) {
    const env = sharedVariables('Submit the image postgres.', { [name]: 'postgres' }, where)
    expect(env).toEqual({ 'redacted-1': 'redacted-2' })
  }
})

it('keeps a variable that the text spells out and the task waits for', () => {
  const env = { DB_PASSWORD: 'postgres' }
  const text = 'Set DB_PASSWORD to postgres.'
  expect(sharedVariables(text, env, { 'app.env.DB_PASSWORD': 'postgres' })).toEqual(env)
  expect(sharedVariables(text, env, { 'app.env.DB_PASSWORD': '*' })).toEqual({ DB_PASSWORD: 'redacted-1' })
})

it('replaces a value that the task waits for if another variable has it too', () => {
  const env = sharedVariables('Set MODE to quick.', { MODE: 'quick', LOGIN: 'quick' }, { 'app.env.MODE': 'quick' })
  expect(JSON.stringify(env)).not.toContain('quick')
})
