/** The transcript. */
export default {
  'transcript.title': 'Transcript',
  'transcript.event': 'Event',
  'transcript.time': 'Time',
  'transcript.from': 'From',
  'transcript.to': 'To',
  'transcript.message': 'Message',
  'transcript.arrives': 'Arrives',
  'transcript.sentence': 'What happens',
  'transcript.lost': 'lost at {when}',
  'transcript.empty': 'Nothing has happened yet.',
  'transcript.count': { one: '{count} row', other: '{count} rows' },
  'transcript.copy.markdown': 'Copy as Markdown',
  'transcript.copy.text': 'Copy as text',
  'transcript.copy.mermaid': 'Copy as Mermaid',
  'transcript.copied': 'Copied',
} as const
