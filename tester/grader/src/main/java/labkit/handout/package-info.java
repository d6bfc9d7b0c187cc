/**
 * Makes what students get: a folder and a zip with the compiled kit, its libraries, the labs'
 * skeletons and tests, and the documents.
 *
 * <p>Read first: {@link labkit.handout.HandoutCommand} and {@link labkit.handout.HandoutLibraries}.
 * Called by {@code make handout}; not in the handout itself.
 */
@NullMarked
package labkit.handout;

import org.jspecify.annotations.NullMarked;
