import { expect, it } from 'vitest'
import { EMPTY_CLUSTER } from './answer.ts'
import { changeGroup } from './group.ts'

it('keeps the dependencies of exactly the subgroups that an update keeps', () => {
  const groupDependencies = new Map(['/a/b/kept', '/a/dropped'].map((id) => [id, ['/db']]))
  const { value } = changeGroup({ id: '/a', groups: [{ id: 'b' }] }, { ...EMPTY_CLUSTER, groupDependencies })
  expect(Object.fromEntries(value.dependencies)).toEqual({ '/a': [], '/a/b': [], '/a/b/kept': ['/db'] })
})
