package labkit.command;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.LinkOption.NOFOLLOW_LINKS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.ProjectLayout;
import labkit.files.GeneratedFolder;

/**
 * A project's {@code target} folder. Most of it can be generated again, but people keep things
 * there too: drafts, edited scripts, a service's data, or a handout that they have worked in.
 */
public record TargetFolder(ProjectLayout project) {

  /**
   * What builds and runs write directly below {@code target}, besides a folder for each lab. Any
   * other name is assumed to be someone's work, so an omission here cannot lose anything.
   */
  private static final List<String> GENERATED =
      List.of(
          // Running the labs
          "jdk,*.aot,aot.log,recording,simulated.classes,test-times.properties,files,history",
          "words.txt,words-[0-9]*.txt,run-[0-9]*.json,check-[0-9]*,hs_err_pid*.log,.*.tmp,.DS_Store",
          // Maven and editors in a handout
          "classes,test-classes,editor,generated-*sources,maven-*,surefire*,simulated-test,raft-labs-1.jar",
          // Building the kit and grading
          "modules,kit.*,hooks.jar,solution.jars,env.log,javadoc,staging-[0-9]*",
          "box,grader,grade.jsa",
          // Working on the kit
          "ci,lint,biome,spotless-index,jdtls,language-server,pictures,*-bench,bench.classpath",
          "freeze,raft,handout-raft.jar,released,handouts,projects,library,hostile,saving",
          "mutants,mechanical-mutants,mutant-grades,correct");

  /** Every results folder of the grader has this file. */
  private static final String RESULTS_MARKER = "grading.json";

  /** Timelines and traces hold compressed data, so runs record no checksums for them. */
  private static final Pattern NOT_EDITABLE =
      Pattern.compile("-(\\d+|proof)\\.(html|code\\.js|trace\\.json\\.gz)$");

  /** The files and folders in {@code target} that someone may have made or edited. */
  public List<Path> work() throws IOException {
    PathMatcher generated =
        project.root().getFileSystem().getPathMatcher("glob:{" + String.join(",", GENERATED) + "}");
    List<String> labs = labNames();
    List<Path> work = new ArrayList<>();
    for (Path entry : entriesOf(project.target())) {
      Path name = entry.getFileName();
      if (entry.equals(project.timelines())) {
        GeneratedFolder.open(entry).changes().stream()
            .filter(file -> !NOT_EDITABLE.matcher(file.toString()).find())
            .forEach(work::add);
      } else if (generated.matches(name) || labs.contains(name.toString())
          ? holdsCourseFiles(entry)
          : !holdsOnlyUntouchedHandouts(entry)) {
        work.add(entry);
      }
    }
    return work;
  }

  /**
   * Whether someone has chosen one of the kit's own folders, such as {@code target/grader}, for
   * grades, a key or a handout that they work in.
   */
  private static boolean holdsCourseFiles(Path folder) throws IOException {
    for (Path entry : entriesOf(folder)) {
      String name = entry.getFileName().toString();
      if (name.equals(RESULTS_MARKER)
          || name.endsWith(".key")
          || Files.exists(entry.resolve(RESULTS_MARKER))
          || (Files.exists(entry.resolve(GeneratedFolder.CHECKSUMS))
              && Files.exists(entry.resolve("Makefile"))
              && !workInHandout(entry).isEmpty())) {
        return true;
      }
    }
    return false;
  }

  /** What someone has added to a handout or edited in it. Running its tests changes nothing. */
  public static List<Path> workInHandout(Path folder) throws IOException {
    ProjectLayout handout = new ProjectLayout(folder);
    List<Path> work = new ArrayList<>(GeneratedFolder.open(folder).changes());
    if (Files.isDirectory(handout.target(), NOFOLLOW_LINKS)) {
      work.removeIf(file -> file.startsWith(handout.target()));
      work.addAll(new TargetFolder(handout).work());
    }
    return work;
  }

  private static boolean holdsOnlyUntouchedHandouts(Path out) throws IOException {
    List<Path> entries = entriesOf(out);
    for (Path entry : entries) {
      Path handout = out.resolve(entry.getFileName().toString().replaceFirst("\\.zip$", ""));
      boolean isUntouched =
          Files.isDirectory(handout, NOFOLLOW_LINKS)
              && Files.exists(handout.resolve(GeneratedFolder.CHECKSUMS))
              && (entry.equals(handout)
                  ? workInHandout(handout).isEmpty()
                  : !GeneratedFolder.open(handout).isChanged(entry)); // its checksums cover the zip
      if (!isUntouched) {
        return false;
      }
    }
    return !entries.isEmpty();
  }

  /** Unlike {@code LabList}, this needs no library and accepts a list with errors. */
  private List<String> labNames() throws IOException {
    if (!Files.isRegularFile(project.labList())) {
      return List.of();
    }
    return Files.readAllLines(project.labList(), ISO_8859_1).stream()
        .map(line -> line.replace("\0", "").strip().split("\\s", 2)[0])
        .toList();
  }

  /** A folder's entries, sorted; none if it is anything else, such as a link. */
  static List<Path> entriesOf(Path folder) throws IOException {
    if (!Files.isDirectory(folder, NOFOLLOW_LINKS)) {
      return List.of();
    }
    try (Stream<Path> entries = Files.list(folder)) {
      return entries.sorted().toList();
    }
  }
}
