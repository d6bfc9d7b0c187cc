/**
 * Shows the debug lines of {@code System.Logger}, {@code java.util.logging} and SLF4J as a
 * solution's own trace lines. Start with {@link labkit.logging.DebugLogging}.
 */
@NullMarked
package labkit.logging;

import org.jspecify.annotations.NullMarked;
