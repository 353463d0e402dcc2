/** The page's chapter about competing frameworks. */
export default {
  'contest.unused': {
    one: '{count} offer of leftovers is declined',
    other: '{count} offers of leftovers are declined',
  },
  'contest.earlier': {
    one: '{count} earlier row: go back to see it',
    other: '{count} earlier rows: go back to see them',
  },
  'contest.label': '{names} compete',
  'contest.offer': 'offers {agent} to {who}',
  'contest.offers': 'offers {agent} and {count} more to {who}',
  'contest.gets': '{who} gets the offer of {agent}',
  'contest.unused.why': 'The master offers what is left in every round, because it does not know what a task needs.',
  'split.to': '{a} to {b}',
  'split.part': '{n} for {name}',
  'split.headline': '{names}: {split}',
  'split.soFar': '{split} so far',
  'split.over': 'no task runs or waits any more',
  'split.same': 'still {split}',
  'split.moved': '{before} → {split}',
  'split.before': 'Before, it was {before}.',
  'split.average': 'The usual split from {from} to {to}; on average {parts}.',
  'split.shares': 'The dominant shares are {parts}.',
  'split.fair': 'DRF compares shares, not numbers of tasks.',
  'split.wobbles': 'The split can wobble: whole agents are offered, and open offers count toward a share.',
  'split.noKill': 'No task is killed for this: the split changes as tasks end.',
  'unmoved.otherRole': 'None of them is in role {role}.',
  'unmoved.sameRole': 'They are all in role {role}, and a weight counts only between roles.',
  'unmoved.noRival': 'No task moves, because no two frameworks wait for resources.',
  'unmoved.noEnd': 'No task has ended since, and Mesos shares out only what is free.',
  'unmoved.quota':
    'A limit matters only below what role {role} gets anyway, and a guarantee only above it, where its tasks fit.',
  'unmoved.limit': 'The likely cause is the limit of role {role}, which no weight overrides.',
  'unmoved.small':
    'The change is worth less than one task here: a task starts only where it fits, and who holds nothing always goes first.',
  'split.row': 'the split: {result}',
} as const
