/** The caption's frame, and the experiments that it offers. The caption's own sentences are in `chapters.ts`. */
export default {
  tryNext: 'Try next',
  brokenVersion: 'Ship a broken version',
  brokenVersionOf: 'Ship a broken version of {name}',
  cutLink: 'Cut {name} off from the master',
  weight: 'Raise the weight of {name} to {amount}',
  limit: 'Limit {name} to {amount}',
  addAgent: 'Give them one more agent',
  spread: 'Replay with {app} spread out',
  'spread.branch': '{app} spread out',
  startFirst: 'Replay, starting the new instances first',
  'startFirst.branch': 'New {app} instances first',
  compare: 'Compare with before',
  compareWithout: 'Compare with a run without faults',
  withoutFaults: 'Without faults',
  withoutLast: 'Without the last action',
  compete: 'Let two teams compete',
} as const
