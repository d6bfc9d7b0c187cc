package labkit.viewer;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import labkit.events.RecordedRun;
import labkit.timeline.RunSummary;
import labkit.timeline.Timeline;

/** The HTML timeline as the playground uses it: one page that loads the data of each new run. */
public final class PlaygroundPage {

  private PlaygroundPage() {}

  /** Writes a run's data as the JSON that the JavaScript function {@code page.load} takes. */
  public static void writeData(RecordedRun recording, RunSummary summary, Path file)
      throws IOException {
    Files.writeString(file, PageBuilder.build(Timeline.of(recording), summary).toJson());
  }

  /** The page without a run's data, followed by the playground's own HTML. */
  public static String html(String playgroundHtml) throws IOException {
    return PageWriter.servedHtml(playgroundHtml);
  }
}
