/** The tour of the page: its cards, and a title and a text for each stop. */
export default {
  name: 'Tour of the page',
  start: 'Show me around',
  play: 'Play the 12 steps',
  submit: 'Submit your first app',
  next: 'Next',
  back: 'Back',
  skip: 'Skip the tour',
  done: 'Done',
  offer: 'New here?',
  no: 'No, thank you',
  stop: 'Step {n} of {of}',
  'title.what': 'Watch a cluster launch your app',
  'text.what':
    'A whole DC/OS cluster runs here in your browser, simulated message by message. Nothing is recorded in advance: whatever you do changes the run.',
  'title.play': 'Play, step, go back',
  'text.play':
    'Space plays and stops; the arrow keys go one event on or back. Drag the bar to be anywhere in the run. Time is slowed down so that milliseconds can be seen.',
  'title.lanes': 'Lanes and arrows',
  'text.lanes':
    'Each lane is a part of the cluster, with its present state below its name. Time runs down; an arrow is a message, and its slope is the time that it travels. Press one to read it.',
  'title.offers': 'Offers and filters',
  'text.offers':
    'Beside the master, a hatched bar is an offer, as long as it is out. A dashed one with a countdown is a filter: a decline has hidden these resources from a framework for that long.',
  'title.act': 'Act',
  'text.act':
    'Submit an app at the moment where you stand, crash something, cut a link, lose a message. Where you change a past that was seen, a branch begins; nothing is lost.',
  'title.why': 'Why?',
  'text.why':
    'Your apps stand here. While one waits, Why? says which check refused which offer, what filters are in force, and what would launch it.',
  'title.share': 'Share the moment',
  'text.share':
    'The address is the scenario, your changes and this very moment: whoever opens it sees the same run. Lessons that lead through all of this are under Learn.',
} as const
