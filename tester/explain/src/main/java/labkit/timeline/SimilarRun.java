package labkit.timeline;

import labkit.events.RecordedRun;

/** A passing run that differs only slightly from a failed one. The label says how. */
public record SimilarRun(RecordedRun recording, String label) {}
