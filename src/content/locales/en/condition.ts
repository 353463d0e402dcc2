/** Problems of an app that the scheduler considers running, in a few words next to its state. */
export default {
  schedulerGone: '{framework} is down',
  unreachable: 'agent unreachable',
  unhealthy: 'failing health check',
  unchecked: 'not checked yet',
  notReady: 'not ready',
  tasks: '{running} of {wanted} tasks running',
} as const
