package labkit.grader.submissions;

import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;

/**
 * Marks a top-level grader class that chooses seeds, or compiles, limits or judges a run. Changing
 * such a class changes the {@link KitHash}, so stored runs are repeated.
 */
@Retention(RetentionPolicy.RUNTIME)
public @interface AffectsRuns {}
