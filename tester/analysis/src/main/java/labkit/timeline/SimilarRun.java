package labkit.timeline;

import labkit.events.RecordedRun;

/** A passing run that is almost the same as a failed one, described by the label. */
public record SimilarRun(RecordedRun recording, String label) {}
