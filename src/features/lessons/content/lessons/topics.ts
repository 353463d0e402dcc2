/** The topics by which Learn groups the lessons and the challenges, given by their ids. */
export const TOPICS = [
  {
    id: 'offers',
    lessons: ['twelve-steps', 'saying-no'],
    challenges: ['half-the-cluster-free', 'port-10000', 'early-revive', 'endless-no'],
  },
  { id: 'sharing', lessons: ['who-is-next', 'quota'], challenges: ['quota-is-a-limit', 'many-idle-one-hungry'] },
  { id: 'tasks', lessons: ['two-acknowledgements', 'executors'], challenges: ['one-minute-pull'] },
  {
    id: 'failures',
    lessons: ['lost-and-found', 'crashes'],
    challenges: ['two-of-the-same', 'zero-seconds', 'dead-node', 'sick-watchman'],
  },
  {
    id: 'operations',
    lessons: ['rolling-upgrades', 'why-waiting', 'outside-marathon', 'draining', 'tickets'],
    challenges: ['wrong-role', 'impossible-spread', 'never-ready', 'second-seat', 'public-agents', 'hoarded-offers'],
  },
  { id: 'internals', lessons: ['driver-path', 'bcs-process', 'state-machines'], challenges: [] },
] as const
