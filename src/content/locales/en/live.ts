/** The bar of a live cluster. */
export default {
  'live.title': 'Live cluster',
  'live.follows': 'Live',
  'live.disconnected': 'Disconnected',
  'live.reconnecting': 'The server is not responding. Trying to reconnect…',
  'live.return': 'Back to now',
  'live.behind': '{s} s behind',
  'live.full': 'This session is full and takes no more changes. POST /live/reset starts a new one.',
  'live.nobody': 'No requests yet',
  'live.talk': '{who}: {what}',
} as const
