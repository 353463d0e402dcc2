/** Texts of the lab's menus “View” and “Break it”, and of the headings of its panels. */
export default {
  view: 'View',
  panels: 'Panels',
  narration: 'Explanation of the step',
  inspector: 'Details of the selection',
  capacity: 'Capacity of the agents',
  shares: 'Dominant shares',
  views: 'The same run',
  machine: 'State chart',
  allocation: 'Decisions of the allocator',
  moments: 'Moments',
  markers: 'Markers…',
  branch: 'Branch from here',
  signs: 'Name all signs (hold ?)',
  close: 'Close: {name}',
  break: 'Break it',
} as const
