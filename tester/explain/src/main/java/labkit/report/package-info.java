/**
 * Reports on a run in text: the summary below a failure, a log, and a script that reproduces it.
 *
 * <p>Start with {@link labkit.report.Cause}, {@link labkit.report.FailureSummary} and {@link
 * labkit.report.TextLog}.
 */
@NullMarked
package labkit.report;

import org.jspecify.annotations.NullMarked;
