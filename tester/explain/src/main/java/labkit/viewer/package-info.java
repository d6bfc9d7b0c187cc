/**
 * Shows a run as an HTML timeline (the "page") and as a Perfetto trace.
 *
 * <p>Start with {@link labkit.viewer.RunFiles}, which writes the files. {@link
 * labkit.viewer.PageBuilder} builds the {@link labkit.viewer.PageData} that the scripts in the
 * resource folder page/ draw, and {@link labkit.viewer.PageFocus} chooses what they show first.
 */
@NullMarked
package labkit.viewer;

import org.jspecify.annotations.NullMarked;
