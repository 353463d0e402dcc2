import { expect, it } from 'vitest'
import { toResources } from '../resourceText.ts'
import { taskError } from './validate.ts'

function errorOfSecondTask(environment: Record<string, string>, resources = 'cpus:1;mem:32') {
  const command = { shell: true, value: 'run', environment: { A: '1', B: '2' } }
  const info = { executorId: 'e', command, resources: 'cpus:1;mem:32' }
  const accept = {
    framework: { id: 'f', tasks: new Map(), unreachable: new Map() },
    agent: { id: 'a', executors: new Map([['f', new Map([['e', { info }]])]]) },
    remaining: toResources('cpus:1'),
  }
  const executor = { ...info, resources, command: { ...command, environment } }
  return taskError(accept, { name: 't', taskId: 't', slaveId: 'a', resources: 'cpus:1', executor })
}

it('compares executors regardless of the order of variables and resources', () => {
  expect(errorOfSecondTask({ B: '2', A: '1' })).toBeNull()
  expect(errorOfSecondTask({ A: '1', B: '2' }, 'mem:32;cpus:1')).toBeNull()
  expect(errorOfSecondTask({ A: '1', B: '3' })).toContain('not compatible')
  expect(errorOfSecondTask({ A: '1', B: '2' }, 'cpus:2;mem:32')).toContain('not compatible')
})
