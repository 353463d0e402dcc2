/** The chart of dominant shares. */
export default {
  'shares.title': 'Dominant share',
  'shares.next': 'lowest goes next: {name}',
  'shares.offered': 'an offer counts until it is answered',
  'resource.cpus': 'cpu',
  'resource.mem': 'mem',
  'resource.gpus': 'gpu',
} as const
