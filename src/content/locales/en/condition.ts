/** Problems of an app that the scheduler considers running, in a few words next to its state. */
export default {
  schedulerGone: '{framework} is gone',
  unreachable: 'agent unreachable',
  unhealthy: 'health check fails',
  unchecked: 'not checked yet',
  notReady: 'not ready',
  tasks: '{running} of {wanted} tasks run',
} as const
