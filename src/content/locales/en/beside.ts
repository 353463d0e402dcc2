/** The tabs next to the diagram. */
export default {
  'beside.title': 'More views',
  'beside.allocation': 'Allocation',
  'beside.close': 'Close this view',
} as const
