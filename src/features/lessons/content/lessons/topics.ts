/** The topics by which Learn groups the lessons after the course, given by their ids. */
export const TOPICS = [
  { id: 'offers', lessons: ['saying-no'] },
  { id: 'sharing', lessons: ['who-is-next', 'quota'] },
  { id: 'tasks', lessons: ['two-acknowledgements', 'executors'] },
  { id: 'failures', lessons: ['lost-and-found', 'crashes'] },
  { id: 'operations', lessons: ['rolling-upgrades', 'why-waiting', 'outside-marathon', 'draining', 'tickets'] },
  { id: 'internals', lessons: ['driver-path', 'bcs-process', 'state-machines'] },
] as const
