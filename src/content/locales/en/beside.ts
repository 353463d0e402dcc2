/** The tabs next to the diagram. */
export default {
  'beside.title': 'More views',
  'beside.close': 'Close this view',
} as const
