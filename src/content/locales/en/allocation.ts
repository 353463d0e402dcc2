/** The allocator’s decisions in one run. */
export default {
  'allocation.run': 'Round {run}, at {s} s',
  'allocation.previous': 'Previous round',
  'allocation.nextRun': 'Next round',
  'allocation.none': 'No allocation round yet.',
  'allocation.nothing': 'No agent had free resources, so there was nothing to offer.',
  'allocation.offered': 'is offered {what}',
} as const
