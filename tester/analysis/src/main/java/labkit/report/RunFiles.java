package labkit.report;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import labkit.events.RecordedRun;
import labkit.timeline.EventFormatter;
import labkit.timeline.RunSummary;
import labkit.timeline.SimilarRun;
import labkit.timeline.Timeline;
import org.apache.commons.lang3.StringUtils;

/** Writes all files about a run: the page, the text log, and the trace for Perfetto. */
public final class RunFiles {

  public static final Path FOLDER = Path.of("target", "timeline");

  private static final int NAME_CHARACTERS = 80;

  private RunFiles() {}

  /**
   * Where they are.
   *
   * @param script what the test has done to its cluster; empty if no script can say it
   */
  public record Files(Path page, Path log, Path trace, Optional<Path> script) {}

  /**
   * The folder for the files, created if missing. They go beside the page if that has a path of its
   * own.
   */
  public record Place(Path folder, Optional<Path> pageFile) {}

  /** Writes all files, named by test and seed. The page shows the similar run beside this one. */
  public static Files write(
      RecordedRun recording,
      RunSummary summary,
      Place place,
      EventFormatter.Messages messages,
      Optional<SimilarRun> similarRun)
      throws IOException {
    // A test's name should be a Java name, but this does not rely on it.
    String test =
        StringUtils.left(recording.test().replaceAll("[^A-Za-z0-9_-]", "_"), NAME_CHARACTERS);
    Path page =
        place.pageFile.orElse(place.folder.resolve(test + "-" + recording.seed() + ".html"));
    String besides = page.getFileName().toString().replaceFirst("\\.html?$", "");
    java.nio.file.Files.createDirectories(page.toAbsolutePath().getParent());
    Timeline timeline = Timeline.of(recording);
    Path script = page.resolveSibling(besides + ".play");
    Optional<PageData.AsScript> asScript = CourseScript.of(timeline, summary, script);
    Files files =
        new Files(
            page,
            page.resolveSibling(besides + ".log"),
            page.resolveSibling(besides + ".trace.json.gz"),
            asScript.map(_ -> script));
    TextLog.write(files.log(), timeline, summary, messages);
    PageWriter.write(page, PageBuilder.build(timeline, summary, similarRun, asScript));
    if (asScript.isPresent()) {
      java.nio.file.Files.writeString(script, asScript.get().text());
    }
    TraceEvents.write(files.trace(), timeline, summary);
    return files;
  }
}
