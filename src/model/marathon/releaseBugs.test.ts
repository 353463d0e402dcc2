import { describe, expect, it } from 'vitest'
import { EMPTY_CLUSTER, parseApp } from './answer.ts'
import { releaseBugs } from './releaseBugs.ts'

function faultsOf(more: object): readonly string[] {
  const read = parseApp({ id: '/web', cmd: 'sleep 60', ...more }, { ...EMPTY_CLUSTER, defaultRole: 'prod' })
  if (!read.ok) throw new Error(JSON.stringify(read.error))
  return releaseBugs(read.value)
}

describe('faults of the last Marathon', () => {
  const noMore = { upgradeStrategy: { minimumHealthCapacity: 0.5, maximumOverCapacity: 0 } }

  it('are listed for an app that they affect', () => {
    expect(faultsOf({ constraints: [['rack', 'GROUP_BY']] })).toEqual(['groupBy'])
    expect(faultsOf({ constraints: [['rack', 'GROUP_BY', '3']] })).toEqual(['groupByScaled'])
    expect(faultsOf({ ...noMore, healthChecks: [{ protocol: 'HTTP' }] })).toEqual(['upgradeHangs'])
  })

  it('include the hanging upgrade if the over-capacity is less than one instance', () => {
    const upgradeStrategy = { minimumHealthCapacity: 0.5, maximumOverCapacity: 0.2 }
    const app = { upgradeStrategy, healthChecks: [{ protocol: 'TCP' }] }
    expect(faultsOf({ ...app, instances: 4 })).toEqual(['upgradeHangs'])
    expect(faultsOf({ ...app, instances: 5 })).toEqual([])
  })

  it('do not advise more capacity where Marathon refuses it', () => {
    const healthChecks = [{ protocol: 'TCP' }]
    const container = { type: 'MESOS', volumes: [{ containerPath: 'data', mode: 'RW', persistent: { size: 100 } }] }
    expect(faultsOf({ container, healthChecks })).toEqual(['upgradeHangsAlone'])
    const labels = { MARATHON_SINGLE_INSTANCE_APP: 'true' }
    const upgradeStrategy = { minimumHealthCapacity: 0, maximumOverCapacity: 0 }
    expect(faultsOf({ labels, upgradeStrategy, healthChecks })).toEqual(['upgradeHangsAlone'])
  })

  it('exclude the hanging upgrade if Mesos performs one of the checks', () => {
    expect(faultsOf({ ...noMore, healthChecks: [{ protocol: 'TCP' }, { protocol: 'MESOS_TCP' }] })).toEqual([])
  })

  it('are absent for other apps', () => {
    expect(faultsOf({ constraints: [['hostname', 'UNIQUE']], healthChecks: [{ protocol: 'HTTP' }] })).toEqual([])
    expect(faultsOf({ ...noMore, healthChecks: [{ protocol: 'MESOS_HTTP' }] })).toEqual([])
  })
})
