/** Texts of the lab's menus “View” and “Break it”, and of the headings of its panels. */
export default {
  view: 'View',
  panels: 'Panels',
  views: 'Other views',
  close: 'Close: {name}',
  break: 'Break it',
  'embed.again': 'Start the lesson again',
  'embed.fullPage': 'Open the full page',
} as const
