/**
 * Builds the students' handout: a folder and a zip with the compiled kit, its libraries, the labs'
 * skeletons and tests, and the docs.
 *
 * <p>Start with {@link labkit.handout.HandoutCommand} and {@link labkit.handout.HandoutWriter}.
 * {@code make handout} runs this package, which is not itself part of a handout.
 */
@NullMarked
package labkit.handout;

import org.jspecify.annotations.NullMarked;
