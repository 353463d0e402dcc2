/** The list of saved runs. */
export default {
  'runs.none':
    'No runs yet. A run is saved here when you change something, mark a moment, or open a scenario of your own.',
  'runs.note': 'These runs are saved in this browser, each with its branches, markers and drafts.',
  'runs.notStored':
    'Browser storage is blocked or full, so new runs and changes last only until you close or reload the page. To keep a run, use Share › Save as a web page.',
  'runs.inMemory':
    'This file keeps your runs only until you close or reload it. To keep a run, use Share › Save as a web page.',
  'runs.actions': { one: '{count} action', other: '{count} actions' },
  'runs.size': { one: '{count} branch', other: '{count} branches' },
  'runs.markers': { one: '{count} marker', other: '{count} markers' },
  'runs.open': 'currently open',
  'runs.delete': 'Delete {name}',
  'runs.delete.question': 'Delete “{name}”? This cannot be undone.',
  'runs.delete.failed': 'The browser refused to delete the run. To remove it, clear this site’s data in the browser.',
  'runs.delete.confirm': 'Delete',
} as const
