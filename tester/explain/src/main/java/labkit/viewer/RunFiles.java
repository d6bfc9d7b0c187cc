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

/** Writes a run's HTML timeline, text log, Perfetto trace and a script that reproduces it. */
public record RunFiles(Timeline timeline, RunSummary summary) {

  public static final Path FOLDER = ProjectLayout.CURRENT.timelines();
  private static final int MAX_NAME_LENGTH = 80;

  public void writePage(Path file) throws IOException {
    PageWriter.write(file, PageBuilder.build(timeline, summary), code());
  }

  /** Writes the JSON that the playground's JavaScript function {@code page.load} takes. */
  public void writePlaygroundData(Path file) throws IOException {
    Files.writeString(file, PageBuilder.build(timeline, summary).toJson());
  }

  private Optional<PageData.Code> code() {
    return PageData.Code.of(timeline.recording(), summary.report());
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

  /**
   * Writes the timeline, and the other files beside it. Returns the timeline's path.
   *
   * @param pageFile if empty, the timeline goes in {@code folder}, named after the test and seed
   * @param similarRun a passing run for the timeline to show too
   */
  public Path write(
      Path folder,
      Optional<Path> pageFile,
      MessageDetail messageDetail,
      Optional<SimilarRun> similarRun)
      throws IOException {
    RecordedRun run = timeline.recording();
    String test = StringUtils.left(run.test().replaceAll("[^A-Za-z0-9_-]", "_"), MAX_NAME_LENGTH);
    Path page =
        FileTree.withParents(pageFile.orElse(folder.resolve(test + "-" + run.seed() + ".html")));
    String baseName = page.getFileName().toString().replaceFirst("\\.html?$", "");

    // People edit scripts and annotate logs.
    GeneratedFolder generated = GeneratedFolder.open(folder);
    Path scriptFile = generated.writableName(page.resolveSibling(baseName + ".play"));
    Optional<ReproScript> script = ReproScriptWriter.of(timeline, summary, scriptFile);
    if (script.isPresent()) {
      generated.record(Files.writeString(scriptFile, script.get().text()));
    }
    // The log comes before the page, because it matters all the more if that cannot be written.
    Path log = generated.writableName(page.resolveSibling(baseName + ".log"));
    List<String> scriptLine = script.map(it -> "script: " + it.run()).stream().toList();
    try (Writer out = Files.newBufferedWriter(log)) {
      TextLog.write(
          out, timeline, summary.plus(Report.of(Role.COMMAND, 0, scriptLine)), messageDetail);
    }
    generated.record(log);

    PageBuilder builder = new PageBuilder(timeline);
    TraceEvents.write(
        page.resolveSibling(baseName + ".trace.json.gz"), timeline, builder.servers(), summary);
    PageWriter.write(page, builder.build(summary, similarRun, script), code());
    return page;
  }
}
