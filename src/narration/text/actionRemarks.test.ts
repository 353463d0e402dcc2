import { expect, it } from 'vitest'
import { after, START, submit } from '../result/result.fixture.ts'
import { historyOf } from '#facts/history/history.ts'

it.each([
  ['DOCKER', true],
  ['MESOS', false],
])('says that a real container would outlive its crashed executor: %s, %s', (type, isSaid) => {
  const web = after(START, submit('/web', { container: { type, docker: { image: 'nginx' } } }))
  const [{ id, agent }] = historyOf(web).tasks
  const { lines } = after(web, { do: 'crashExecutor', executor: `${id}@${agent}` })
  expect(lines.join().includes('the Docker container would keep running')).toBe(isSaid)
})
