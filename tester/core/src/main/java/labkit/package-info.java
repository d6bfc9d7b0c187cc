/**
 * Utilities that several modules share: the project's paths ({@link labkit.ProjectLayout}), the
 * list of labs ({@link labkit.Lab}), which code is the kit's and which the user's ({@link
 * labkit.CodeOrigin}), and helpers for files, hashes and encodings.
 */
@NullMarked
package labkit;

import org.jspecify.annotations.NullMarked;
