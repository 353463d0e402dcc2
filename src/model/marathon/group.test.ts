import { expect, it } from 'vitest'
import { EMPTY_CLUSTER } from './answer.ts'
import { changeGroup } from './group.ts'

it('keeps the dependencies of exactly the subgroups that an update keeps', () => {
  const groupDependencies = new Map(['/a/b/kept', '/a/dropped'].map((id) => [id, ['/db']]))
  const { value } = changeGroup({ id: '/a', groups: [{ id: 'b' }] }, { ...EMPTY_CLUSTER, groupDependencies })
  expect(Object.fromEntries(value.dependencies)).toEqual({ '/a': [], '/a/b': [], '/a/b/kept': ['/db'] })
})

const VERSION = '2020-01-01T00:00:00.000Z'
const web = (rest = {}) => ({ id: 'web', cmd: 'sleep 60', ...rest })
const DCOS = { ...EMPTY_CLUSTER, defaultRole: 'slave_public' }

it.each([
  [{ id: '/a', scaleBy: 2 }, 422, '/scaleBy'],
  [{ version: VERSION, apps: [] }, 422, '/version'],
  [{ id: '/a', groups: [{ id: 'b', version: VERSION }] }, 422, '/groups(0)/version'],
  [{ id: '/a/b', enforceRole: true }, 422, '/enforceRole'],
  [{ id: '/a', groups: [{ id: 'b' }, { id: 'c', groups: [{ id: 'd/e' }] }] }, 422, '/groups(1)/groups(0)'],
  [{ id: '/a', groups: [{ apps: [] }] }, 500, undefined],
])('refuses %j', (document, status, path) => {
  const { error } = changeGroup(document, EMPTY_CLUSTER)
  expect([error.status, error.body.details?.[0].path]).toEqual([status, path])
})

it.each([{ scaleBy: 2 }, { version: VERSION }, { groups: [{ id: 'b', enforceRole: false }] }])(
  'accepts %j',
  (update) => {
    expect(changeGroup(update, EMPTY_CLUSTER, '/a').ok).toBe(true)
  },
)

it('lets an app take the id of a subgroup only if the update drops that subgroup', () => {
  const cluster = { ...EMPTY_CLUSTER, groups: ['/a', '/a/web'] }
  expect(changeGroup({ id: '/a', apps: [web()] }, cluster).ok).toBe(false)
  expect(changeGroup({ id: '/a', apps: [web()], groups: [] }, cluster).ok).toBe(true)
})

it.each([
  [{ enforceRole: true, apps: [web()] }, 'prod'],
  [{ enforceRole: true, groups: [{ id: 'eu', apps: [web()] }] }, 'prod'],
  [{ enforceRole: true, apps: [web({ role: 'slave_public' })] }, 'got slave_public, expected one of: [prod]'],
  [{ enforceRole: false, apps: [web()] }, 'slave_public'],
  [{ enforceRole: false, apps: [web({ role: 'prod' })] }, 'got prod, expected one of: [slave_public]'],
  [{ apps: [web({ acceptedResourceRoles: ['prod'] })] }, 'prod'],
])('gives the app of %j the role %s', (rest, expected) => {
  const other = { id: '/other', enforceRole: !rest.enforceRole }
  const { value, error } = changeGroup({ groups: [other, { id: '/prod', ...rest }] }, DCOS)
  expect(value?.apps[0].role ?? error.body.details[0].errors[0]).toBe(expected)
})
