/**
 * Reports on a run: as an HTML timeline (the "page"), a text log, a Perfetto trace, a script that
 * reproduces it, and the summary below a failure.
 *
 * <p>Start with {@link labkit.report.RunFiles}, which writes the files, and {@link
 * labkit.report.FailureSummary}. {@link labkit.report.PageBuilder} builds the {@link
 * labkit.report.PageData} that the scripts in the resource folder page/ draw, and {@link
 * labkit.report.PageFocus} chooses what they show first.
 */
@NullMarked
package labkit.report;

import org.jspecify.annotations.NullMarked;
