/** The gallery of incidents. */
export default {
  'gallery.title': 'Incident gallery',
  'gallery.note': 'Real Mesos and Marathon incidents, each reduced to the smallest run that reproduces it.',
  'gallery.shows': 'See what happens',
  'gallery.cures': 'See the fix',
  'gallery.look': 'Root cause and fix',
  'gallery.cure': 'Fix',
  'gallery.source': 'Source',
  'gallery.preparing': 'Preparing this run…',
} as const
