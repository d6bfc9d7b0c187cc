package semester;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/**
 * A test class that uses the semester. These classes take turns on one thread, because they share
 * the semester's folders, while other tests use the time that its audits spend waiting. A class
 * that works only in its own copy of the kit overrides the execution mode.
 */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@Tag("concurrent")
@Execution(ExecutionMode.SAME_THREAD)
@interface PartOfSemester {}
