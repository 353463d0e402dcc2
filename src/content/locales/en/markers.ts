/** The list of markers. */
export default {
  'marker.title': 'Markers',
  'marker.none': 'No markers yet. Press m or the button to mark the current moment.',
  'marker.name': 'Name of the marker at {s} s',
  'marker.go': 'Go to {name}, {s} s',
  'marker.remove': 'Remove {name}',
  'marker.add': 'Add a marker at {s} s',
} as const
