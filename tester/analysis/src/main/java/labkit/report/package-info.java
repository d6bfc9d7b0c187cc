/**
 * Shows a run: as a page, as text, as a trace for Perfetto, and in the lines below a failure.
 *
 * <p>Read first: {@link labkit.report.RunFiles} writes the three files. {@link
 * labkit.report.PageBuilder} makes the {@link labkit.report.PageData} that the scripts in page/
 * draw; {@link labkit.report.PageFocus} chooses where the page opens. {@link
 * labkit.report.FailureSummary} makes the lines below a failure.
 *
 * <p>Called by {@link labkit.runner.execution.FailureArtifacts}.
 */
@NullMarked
package labkit.report;

import org.jspecify.annotations.NullMarked;
