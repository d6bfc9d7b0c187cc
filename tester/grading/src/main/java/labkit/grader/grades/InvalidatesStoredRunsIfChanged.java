package labkit.grader.grades;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a top-level grader class that chooses seeds, or compiles, limits or judges a run. Unlike
 * the rest of the grader, which only decides points, such a class is part of the {@code KitHash},
 * so any change to it invalidates all stored runs.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface InvalidatesStoredRunsIfChanged {}
