package labkit.report;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.events.RecordedRun;
import labkit.timeline.EventFormatter;
import labkit.timeline.RunSummary;
import labkit.timeline.SimilarRun;
import labkit.timeline.Timeline;
import org.apache.commons.lang3.StringUtils;

/** Writes a run's timeline, text log, Perfetto trace and playground script. */
public final class RunFiles {

  public static final Path FOLDER = ProjectLayout.CURRENT.target().resolve("timeline");
  private static final int MAX_NAME_LENGTH = 80;

  private RunFiles() {}

  /** The paths of the written files. There is no script if the run cannot be expressed as one. */
  public record Files(Path page, Path log, Path trace, Optional<Path> script) {}

  /** Where to write: next to {@code pageFile} if it is given, and otherwise in {@code folder}. */
  public record Place(Path folder, Optional<Path> pageFile) {}

  /** Names the files after the test and seed. The timeline also shows the similar run, if any. */
  public static Files write(
      RecordedRun recording,
      RunSummary summary,
      Place place,
      EventFormatter.Messages messages,
      Optional<SimilarRun> similarRun)
      throws IOException {
    // Sanitize the name, although it is normally a Java identifier.
    String test =
        StringUtils.left(recording.test().replaceAll("[^A-Za-z0-9_-]", "_"), MAX_NAME_LENGTH);
    Path page =
        place.pageFile.orElse(place.folder.resolve(test + "-" + recording.seed() + ".html"));
    String baseName = page.getFileName().toString().replaceFirst("\\.html?$", "");
    java.nio.file.Files.createDirectories(page.toAbsolutePath().getParent());
    Timeline timeline = Timeline.of(recording);
    Path script = page.resolveSibling(baseName + ".play");
    Optional<PageData.ReproScript> asScript = ReproScriptWriter.of(timeline, summary, script);
    Files files =
        new Files(
            page,
            page.resolveSibling(baseName + ".log"),
            page.resolveSibling(baseName + ".trace.json.gz"),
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
