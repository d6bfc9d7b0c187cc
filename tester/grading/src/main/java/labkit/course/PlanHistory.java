package labkit.course;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import labkit.UsageException;
import labkit.files.AtomicFile;
import labkit.grader.Assignment;
import labkit.grader.grades.Facts;
import labkit.grader.grades.Facts.Fact;
import labkit.grader.grades.Plan;
import labkit.grader.grades.PlanFile;
import labkit.grader.grades.ShortHash;
import org.apache.commons.lang3.SystemUtils;

/**
 * The versions of a plan that a results folder has followed. They are facts, so a colleague's edit
 * arrives with their results, and an older plan cannot silently undo it.
 */
final class PlanHistory {

  private static final String VERSION = "plan";
  private static final String SEEN = "seen";

  record Version(String assignment, String text, List<String> replaces)
      implements Facts.Replacing {}

  /**
   * Someone has written these versions, or has been shown them.
   *
   * @param places hashes of that person's paths to the plan and the results
   */
  record Seen(List<String> places, List<String> versions) {}

  private final Facts facts;
  private final Path planFile;
  private final List<String> places;

  PlanHistory(Assignment assignment) {
    facts = new Facts(assignment.results().path());
    planFile = assignment.planFile();
    places =
        Stream.of(planFile, assignment.results().path())
            .map(path -> ShortHash.of(SystemUtils.USER_NAME + path.toAbsolutePath().normalize()))
            .toList();
  }

  /** Records the plan, or throws if it may lack a colleague's edit. Call it with the lock. */
  void follow(Plan plan) throws IOException {
    Path theirs = planFile.resolveSibling(planFile.getFileName() + ".theirs");
    String text = PlanFile.format(plan);
    Set<String> seen = new HashSet<>();
    for (Seen each : facts.contents(SEEN, Seen.class)) {
      if (!Collections.disjoint(each.places, places)) {
        seen.addAll(each.versions);
      }
    }
    List<Fact<Version>> standing =
        facts.standing(VERSION, Version.class).stream()
            .filter(it -> it.content().assignment.equals(plan.name()))
            .toList();
    for (Fact<Version> other : standing) {
      if (Files.notExists(theirs)
          && !seen.contains(other.name())
          && !other.content().text.equals(text)
          && isNews(other.content(), seen)) {
        AtomicFile.write(theirs, other.content().text);
        facts.add(SEEN, new Seen(places, List.of(other.name())));
      }
    }
    if (Files.exists(theirs)) {
      throw new UsageException(
          "these results were graded with a colleague's version of the plan, which is now in %s; copy what should count into %s, and delete that file"
              .formatted(theirs, planFile));
    }
    List<String> names = standing.stream().map(Fact::name).toList();
    if (standing.isEmpty() || standing.stream().anyMatch(it -> !it.content().text.equals(text))) {
      facts.add(VERSION, new Version(plan.name(), text, names));
      names = List.of(facts.names(VERSION).getLast());
    }
    if (!seen.containsAll(names)) {
      facts.add(SEEN, new Seen(places, names));
    }
  }

  /** An edit always is. A first version is only if this person began with another. */
  private boolean isNews(Version version, Set<String> seen) throws IOException {
    return !version.replaces.isEmpty()
        || (!seen.isEmpty()
            && facts.read(VERSION, Version.class).stream()
                .noneMatch(
                    it -> seen.contains(it.name()) && it.content().text.equals(version.text)));
  }
}
