/** What the master or a scheduler counts, where that differs from the instances that really serve. */
export default {
  'belief.master': 'the master',
  'belief.more': '{who} still counts {count}',
  'belief.fewer': '{who} counts only {count}',
  'belief.none': '{who} counts none',
  'belief.past.more': '{who} still counted {count}',
  'belief.past.fewer': '{who} counted only {count}',
  'belief.past.none': '{who} counted none',
  'belief.sentence': '{clause} as serving.',
} as const
