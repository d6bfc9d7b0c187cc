package labkit.grader.submissions;

import labkit.files.SourceText;

/**
 * One Java file of an upload.
 *
 * @param bytes truncated to one byte over the limit if the file is too large
 * @param modifiedMillis the modification time in an archive; 0 in a folder, where a copy or
 *     checkout would have changed it
 */
public record SourceFile(byte[] bytes, long modifiedMillis) {

  public String text() {
    return SourceText.of(bytes).text();
  }
}
