/** The search bar. */
export default {
  'search.label': 'Search messages',
  'search.found': { one: '{n} of {count} message', other: '{n} of {count} messages' },
  'search.soFar': { one: '{count} message so far', other: '{count} messages so far' },
  'search.progress': 'How much of the run was searched',
  'search.next': 'Next match',
  'search.previous': 'Previous match',
  'search.close': 'Close the search',
  'search.filter': 'Filter',
  'search.filters': 'Filter messages',
  'search.presets': 'Common problems',
  'search.lanes': 'Lane',
  'search.unanswered': 'Unanswered offers, at the cursor',
  'search.lostAck': 'Lost acknowledgements',
  'search.kind': 'Kind of message',
} as const
