/** The tour of the page: its cards, and a title and a text for each stop. */
export default {
  name: 'Page tour',
  start: 'Show me around',
  play: 'Play the 12 steps',
  submit: 'Submit your first app',
  next: 'Next',
  back: 'Back',
  skip: 'Skip the tour',
  done: 'Done',
  offer: 'New here?',
  no: 'No thanks',
  stop: 'Step {n} of {of}',
  'title.what': 'Watch a cluster launch your app',
  'text.what':
    'A whole DC/OS cluster runs here in your browser, simulated message by message. Nothing is recorded in advance: whatever you do changes the run.',
  'title.play': 'Play, step, go back',
  'text.play':
    'Space plays and pauses; the arrow keys step forward and back. Drag the timeline to jump anywhere in the run. Time is slowed down so that you can see milliseconds.',
  'title.lanes': 'Lanes and arrows',
  'text.lanes':
    'Each lane is a cluster component, with its current state below its name. Time runs downward. An arrow is a message, and its slope shows its latency. Click one to read it.',
  'title.offers': 'Offers and filters',
  'text.offers':
    'Next to the master, a hatched bar is an open offer. A dashed bar with a countdown is a filter: after a decline, these resources are not offered to that framework until it expires.',
  'title.act': 'Act',
  'text.act':
    'Submit an app at the current moment, crash a component, cut a link or drop a message. Changing the past creates a branch, so nothing is lost.',
  'title.why': 'Why?',
  'text.why':
    'Your apps are listed here. While one is waiting, “Why?” shows which check rejected which offer, which filters are active, and what would get it launched.',
  'title.share': 'Share the moment',
  'text.share':
    'The URL holds the scenario, your changes and this exact moment, so anyone who opens it sees the same run. You will find lessons on all of this under Learn.',
} as const
