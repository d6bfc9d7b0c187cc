package labkit.course.git;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import labkit.course.git.RepositoryRoster.Student;
import labkit.grader.ResultsFolder;
import labkit.grader.grades.Entries;
import labkit.grader.grades.Entries.Outcome;
import labkit.grader.grades.Plan;
import org.apache.commons.io.function.IOConsumer;
import org.apache.commons.lang3.exception.ExceptionUtils;

/**
 * Looks at students' repositories, and adds what it finds to their rows. One that is missing,
 * damaged or slow affects no other.
 *
 * @param scratch a folder for the clones
 */
public record Collector(
    ResultsFolder results, Plan plan, Set<String> labPackages, Path scratch, Limits limits) {

  private static final int PARALLEL_REPOSITORIES = 8;

  /** Higher, because listing a branch is cheap, and every second after the deadline counts. */
  private static final int PARALLEL_QUERIES = 24;

  /** How long git may take to list a repository's branches, and to do anything else. */
  public record Limits(Duration toAnswer, Duration toFetch) {

    public static final Limits DEFAULT = new Limits(Duration.ofSeconds(30), Duration.ofMinutes(5));
  }

  /**
   * Records the roster and the deadline. Call it with the folder's lock.
   *
   * @param onOutcome gets a student's ID, and what became of one of their values
   */
  public void enter(
      RepositoryRoster roster,
      ZonedDateTime deadline,
      boolean mayGoBack,
      BiConsumer<String, Outcome> onOutcome)
      throws IOException {
    for (Student student : roster.students()) {
      Entries entries = new Entries(results.submissionFolder(student.id()), plan);
      for (Map.Entry<String, String> entry : student.entries().entrySet()) {
        onOutcome.accept(student.id(), entries.enter(entry.getKey(), entry.getValue(), mayGoBack));
      }
      onOutcome.accept(
          student.id(),
          entries.enter(CommitChoice.DEADLINE, Deadlines.format(deadline), /* mayGoBack= */ true));
    }
  }

  /**
   * Asks every repository for its newest commit first, and only then fetches any.
   *
   * @return why a repository could not be read, by ID
   */
  public Map<String, String> collect(RepositoryRoster roster)
      throws IOException, InterruptedException {
    List<Visit> visits = new ArrayList<>();
    for (Student student : roster.students()) {
      visits.add(new Visit(this, student, roster.file().toAbsolutePath().resolveSibling("")));
    }
    forEach(visits, PARALLEL_QUERIES, Visit::look);
    forEach(visits, PARALLEL_REPOSITORIES, Visit::fetch);
    Map<String, String> failures = new TreeMap<>();
    visits.forEach(visit -> visit.failure().ifPresent(why -> failures.put(visit.id(), why)));
    return failures;
  }

  private static void forEach(List<Visit> visits, int threads, IOConsumer<Visit> action)
      throws IOException, InterruptedException {
    List<Callable<Boolean>> tasks = new ArrayList<>();
    for (Visit visit : visits) {
      tasks.add(() -> {
        action.accept(visit);
        return true;
      });
    }
    try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
      for (Future<Boolean> task : pool.invokeAll(tasks)) {
        if (task.state() == Future.State.FAILED) {
          throw ExceptionUtils.asRuntimeException(task.exceptionNow());
        }
      }
    }
  }
}
