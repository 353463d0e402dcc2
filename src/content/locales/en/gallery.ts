/** The gallery of incidents. */
export default {
  'gallery.note':
    'Real Mesos and Marathon incidents. Change anything the rules allow; the simulator judges the result.',
  'gallery.progress': '{solved} of {total} solved',
  'gallery.easy': 'Easy',
  'gallery.medium': 'Medium',
  'gallery.hard': 'Hard',
  'gallery.explained': 'More incidents, explained',
  'gallery.solved': 'Solved',
  'gallery.report': 'The original report (may reveal the cause)',
  'gallery.source': 'Source',
} as const
