/**
 * Plays one semester of a course with the built kit, using only the commands that its users type.
 *
 * <p>Read {@link semester.Instructor}, {@link semester.Student} and {@link semester.GradedClass}
 * first. Each does its part once, when a test first asks for it, so a test that is run by name pays
 * only for what it needs. The tests are assertions on the folders and output that these leave in
 * target/semester. A test that changes a folder works on a copy.
 */
package semester;
