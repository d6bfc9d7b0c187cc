package labkit.course.gradebook;

import org.jspecify.annotations.Nullable;

/**
 * The instructor's choices. Whatever is null is inferred from the file.
 *
 * @param column the heading of the column to fill in
 * @param idColumn the heading of the column that identifies students
 * @param points the grade for a perfect submission
 */
public record GradebookOptions(
    @Nullable String column, @Nullable String idColumn, @Nullable String points) {}
