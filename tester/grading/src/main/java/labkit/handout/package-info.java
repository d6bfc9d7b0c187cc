/**
 * Builds the students' handout: the compiled kit, its libraries, the labs' skeletons and tests, and
 * the docs. It becomes a folder and a zip, or an update to the students' git repository.
 *
 * <p>Start with {@link labkit.handout.Publisher}, {@link labkit.handout.Course} and {@link
 * labkit.handout.CourseUpdate}, and then read {@link labkit.handout.HandoutWriter} and {@link
 * labkit.handout.StudentRepository}. {@code make handout} runs this package, which is not itself
 * part of a handout.
 */
@NullMarked
package labkit.handout;

import org.jspecify.annotations.NullMarked;
