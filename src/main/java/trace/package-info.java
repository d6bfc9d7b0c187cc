/**
 * Lets a solution write to a run's log and timeline through {@link trace.Trace}. The tester
 * collects this output through {@link trace.Probe}.
 */
@NullMarked
package trace;

import org.jspecify.annotations.NullMarked;
