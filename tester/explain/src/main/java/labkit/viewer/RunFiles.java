package labkit.viewer;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import labkit.ProjectLayout;
import labkit.events.MessageDetail;
import labkit.events.RecordedRun;
import labkit.events.Report;
import labkit.events.Report.Role;
import labkit.files.FileTree;
import labkit.files.GeneratedFolder;
import labkit.report.ReproScript;
import labkit.report.ReproScriptWriter;
import labkit.report.TextLog;
import labkit.timeline.RunSummary;
import labkit.timeline.SimilarRun;
import labkit.timeline.Timeline;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.function.Failable;

/** Writes a run's HTML timeline, text log, Perfetto trace and a script that reproduces it. */
public final class RunFiles {

  public static final Path FOLDER = ProjectLayout.CURRENT.timelines();
  private static final int MAX_NAME_LENGTH = 80;

  private final RecordedRun recording;
  private final PageCode code;
  private final Timeline timeline;

  public RunFiles(RecordedRun recording) {
    this.recording = recording;
    code = new PageCode(recording);
    timeline = Timeline.of(recording);
  }

  /** There is no script if the run cannot be expressed as one. */
  public record WrittenFiles(Path page, Path log, Path trace, Optional<Path> script) {}

  /** The files go in {@code folder}, unless {@code pageFile} gives the HTML timeline's path. */
  public record Destination(Path folder, Optional<Path> pageFile) {}

  public Timeline timeline() {
    return timeline;
  }

  public void writePage(RunSummary summary, Path file) throws IOException {
    PageWriter.write(file, pack(PageBuilder.build(timeline, summary), summary));
  }

  private PageWriter.Packed pack(PageData data, RunSummary summary) throws IOException {
    return PageWriter.pack(data, () -> code.toJson(summary.report()));
  }

  /**
   * Copies a page that a sandbox has written, and its code file. Only their data is kept, so that
   * the copy runs no script but the kit's own. Returns false if there is no such page.
   */
  public static boolean copyUntrustedPage(Path from, Path to) throws IOException {
    Optional<PageWriter.Packed> data = PageWriter.read(from);
    if (data.isPresent()) {
      PageWriter.write(to, data.get());
    }
    return data.isPresent();
  }

  /** Names the files after the test and seed. The timeline also shows any similar passing run. */
  public WrittenFiles write(
      RunSummary summary,
      Destination destination,
      MessageDetail messageDetail,
      Optional<SimilarRun> similarRun)
      throws IOException {
    String test =
        StringUtils.left(recording.test().replaceAll("[^A-Za-z0-9_-]", "_"), MAX_NAME_LENGTH);
    Path page =
        destination.pageFile.orElse(
            destination.folder.resolve(test + "-" + recording.seed() + ".html"));
    String baseName = page.getFileName().toString().replaceFirst("\\.html?$", "");
    FileTree.withParents(page);

    // People edit scripts and annotate logs.
    GeneratedFolder generated = GeneratedFolder.open(destination.folder);
    Path script = generated.writableName(page.resolveSibling(baseName + ".play"));
    Optional<ReproScript> reproScript = ReproScriptWriter.of(timeline, summary, script);
    WrittenFiles files =
        new WrittenFiles(
            page,
            generated.writableName(page.resolveSibling(baseName + ".log")),
            page.resolveSibling(baseName + ".trace.json.gz"),
            reproScript.map(_ -> script));
    PageBuilder builder;
    Background<PageWriter.Packed> packed;
    try {
      builder = new PageBuilder(timeline);
      PageData data = builder.build(summary, similarRun, reproScript);
      packed = new Background<>(Failable.asSupplier(() -> pack(data, summary)));
    } finally { // the log matters all the more if there is no page
      List<String> scriptLine = reproScript.map(it -> "script: " + it.run()).stream().toList();
      try (Writer out = Files.newBufferedWriter(files.log())) {
        TextLog.write(
            out, timeline, summary.plus(Report.of(Role.COMMAND, 0, scriptLine)), messageDetail);
      }
      generated.record(files.log());
    }

    if (reproScript.isPresent()) {
      Files.writeString(script, reproScript.get().text());
      generated.record(script);
    }
    TraceEvents.write(files.trace(), timeline, builder.servers(), summary);
    PageWriter.write(page, packed.await());
    return files;
  }
}
