/** The gallery of incidents. */
export default {
  'gallery.title': 'Gallery of incidents',
  'gallery.note': 'Real incidents with Mesos and Marathon, each retold by the smallest run that shows it.',
  'gallery.shows': 'See what happens',
  'gallery.cures': 'See the cure',
  'gallery.look': 'The cause and the cure',
  'gallery.cure': 'Cure',
  'gallery.source': 'Source',
  'gallery.preparing': 'Preparing this run…',
} as const
