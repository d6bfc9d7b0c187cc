/**
 * What all modules must agree on: the versions of the grading rules ({@link labkit.Rules}), what
 * the assignments require ({@link labkit.Requirement}), a course's changes to that ({@link
 * labkit.Adaptations}), the list of labs ({@link labkit.Lab}), the project's paths ({@link
 * labkit.ProjectLayout}), and which code is the kit's and which the user's ({@link
 * labkit.CodeOrigin}). The rest are helpers for files, hashes and encodings.
 */
@NullMarked
package labkit;

import org.jspecify.annotations.NullMarked;
