package labkit.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.events.RecordedRun;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;

/** The page of a run for a program that shows one run after another on it. */
public final class RunPage {

  private RunPage() {}

  /** Writes the data of a run, which the function {@code page.load} of the page takes. */
  public static void writeData(RecordedRun recording, RunSummary summary, Path file)
      throws IOException {
    Files.writeString(file, PageBuilder.build(Timeline.of(recording), summary).toJson());
  }

  /** The page with the data of a run. */
  public static String html(String data) throws IOException {
    return PageWriter.html(data);
  }
}
