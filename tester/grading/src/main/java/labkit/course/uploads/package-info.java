/**
 * Reads what students have uploaded to a learning management system (LMS). Archives are read within
 * the limits of an {@code UnpackingBudget}.
 *
 * <p>Start with {@link labkit.course.uploads.SubmissionReader}. {@code LmsFileName} tells whose
 * upload a file is, and {@code UploadReader} reads each upload of a {@code Submitter}. {@code
 * Authorship} and {@code UnusedUploads} ask for a review if it is unclear whose work this is, or if
 * a newer upload could not be read.
 */
@NullMarked
package labkit.course.uploads;

import org.jspecify.annotations.NullMarked;
