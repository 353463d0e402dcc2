/** Lines of a launch whose executor never registers. The master's clock is two hours ahead. */
import { LogCollector } from './collector.ts'

export const T = 'shop.0a1b2c3d-1111-2222-3333-444455556666'
export const F = 'f0e1d2c3-aaaa-bbbb-cccc-ddddeeeeffff-0001'

export const glog = (file, text, time = '10:00:00') => `I0101 ${time}.000000  4711 ${file}.cpp:100] ${text}`
export const marathon = (text) => `[2026-01-01 10:00:00,000] INFO  ${text} (mesosphere.marathon.Example:Thread-1)`
export const status = (state) =>
  `TASK_${state} (Status UUID: 9f8e7d6c-1111-2222-3333-444455556666) for task ${T} of framework ${F}`

export const AGENT_LOG = [
  glog('slave', `Got assigned task '${T}' for framework ${F}`),
  glog('slave', `Terminating executor '${T}' of framework ${F} because it did not register within 1mins`, '10:01:00'),
  glog('slave', `Handling status update ${status('FAILED')} from @0.0.0.0:0`, '10:01:00'),
]

export const MASTER_LOG = [
  glog('master', `Sending offers [ O7 ] to framework ${F} (marathon)`, '12:00:00'),
  glog('master', `Processing ACCEPT call for offers: [ O7 ] on agent S1 for framework ${F}`, '12:00:00'),
  glog('master', `Launching task ${T} of framework ${F} (marathon) on agent S1`, '12:00:00'),
  glog('master', `Status update ${status('FAILED')} from agent S1`, '12:01:00'),
  glog('master', `Forwarding status update ${status('FAILED')}`, '12:01:00'),
]

/** The report on files, each a line or a list of lines. */
export function report(...files: (string | readonly string[])[]) {
  const collector = new LogCollector()
  files.forEach((text, k) => collector.addFile(`${k}.log`).end([text].flat().join('\n')))
  return collector.report()
}
