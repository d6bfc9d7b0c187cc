package labkit.command;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.runner.WatchScreen;

/**
 * What the grader does for a student in a handout. It is a service, because the grader's module
 * depends on this one.
 */
public interface HandoutGrader {

  /** The exit status after Ctrl-C. */
  int EXIT_INTERRUPTED = 130;

  /**
   * What the student asked for.
   *
   * @param selection the value of {@code -run}
   * @param program how the user invoked the kit, such as {@code make}
   * @param variables those that a suggested command must repeat, each followed by a space
   */
  record Request(
      ProjectLayout project,
      Path solution,
      Pattern selection,
      int jobs,
      String program,
      String variables,
      boolean isTerminal,
      boolean isWatching,
      Tools tools) {}

  /** What COVER and JAVA_OPTS ask for. */
  record Tools(boolean isCovered, List<String> jvmOptions) {
    public static final Tools NONE = new Tools(false, List.of());
  }

  static HandoutGrader load() {
    return ServiceLoader.load(HandoutGrader.class).findFirst().orElseThrow();
  }

  /** Such as {@code lab4a} for the part 4A, and {@code lab-backup} for a custom lab. */
  static String handInTarget(String labOrPart) {
    String name = labOrPart.toLowerCase(Locale.ROOT);
    return Character.isDigit(name.charAt(0)) ? "lab" + name : "lab-" + name;
  }

  /** The lab's tests that the handout's plan grades. */
  List<String> gradedTests(Lab lab) throws IOException;

  /** The targets that pack a submission, such as {@code lab4a}. */
  List<String> handInTargets(ProjectLayout project) throws IOException;

  /** Prints where the student stands. Returns 0 only if everything selected passes. */
  int grade(Request request) throws IOException, InterruptedException;

  /** Grades after each change to the files, until the user ends the process. */
  void watch(Request request, WatchScreen screen) throws IOException, InterruptedException;

  /** Uses the classes that {@link #grade} needs, but keeps its results in a scratch folder. */
  void train(Request request, Path scratch) throws IOException, InterruptedException;

  /** Checks the submission policy and writes the zip to upload. Returns the exit status. */
  int handIn(String target, Request request) throws IOException;
}
