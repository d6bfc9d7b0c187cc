/**
 * What a course consists of: its labs ({@link labkit.Lab}), what their assignments require ({@link
 * labkit.Requirement}), the course's changes to that ({@link labkit.Adaptations}), and the
 * project's paths ({@link labkit.ProjectLayout}). {@link labkit.KitModule} says which of the kit's
 * code can change a grade.
 *
 * <p>{@link labkit.TextFile} decodes every file that people edit, such as the list of labs.
 */
@NullMarked
package labkit;

import org.jspecify.annotations.NullMarked;
