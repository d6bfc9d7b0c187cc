package labkit.grader.grades;

import com.google.gson.annotations.SerializedName;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import labkit.Lab;
import labkit.grader.grades.Plan.RaftImplementation;

/**
 * A fact about an assignment: the kit and the key that it was graded with. The newest says which
 * runs count, so grades can be computed without that kit at hand.
 *
 * @param assignment the plan's name
 * @param allowList a hash of the classes that submissions may use
 * @param tests for each test, a hash of everything in the kit that its runs depend on
 * @param packages for each package that the kit can supply, a hash of its code
 */
public record KitRecord(
    String assignment,
    String keyHash,
    @SerializedName("kit") String kitHash,
    String version,
    String allowList,
    Map<String, String> tests,
    Map<String, String> packages) {

  private static final String KIND = "kit";

  /** Oldest first. */
  public static List<KitRecord> readAll(Path resultsFolder) throws IOException {
    return new Facts(resultsFolder).contents(KIND, KitRecord.class);
  }

  /** The one that counts. Results from another assignment or key may have been copied in. */
  public static Optional<KitRecord> find(Path resultsFolder, Plan plan, Optional<String> keyHash)
      throws IOException {
    List<KitRecord> own =
        readAll(resultsFolder).reversed().stream()
            .filter(kit -> kit.assignment.equals(plan.name()))
            .toList();
    return own.stream()
        .filter(kit -> keyHash.equals(Optional.of(kit.keyHash)))
        .findFirst()
        .or(() -> own.stream().findFirst());
  }

  public void addTo(Path resultsFolder) throws IOException {
    new Facts(resultsFolder).addIfNew(KIND, this);
  }

  /** Identifies what the kit contributes to a test's runs: the test, and any supplied code. */
  public String hashOf(String test, RaftImplementation raft, Plan plan, TestList testList) {
    StringBuilder hash = new StringBuilder(tests.getOrDefault(test, ""));
    for (String name : new TreeSet<>(testList.lab(test).packages())) {
      if (plan.givenPackages().contains(name)
          || (raft == RaftImplementation.GIVEN && name.equals("raft"))) {
        hash.append('+').append(packages.getOrDefault(name, ""));
      }
    }
    return hash.toString();
  }

  /** Identifies what the kit and the plan contribute to compiling and verifying a submission. */
  public String buildHash(Plan plan, TestList testList) {
    ShortHash hash = new ShortHash().add(allowList);
    List<Lab> labs = plan.labs(testList);
    for (String test : new TreeSet<>(tests.keySet())) {
      if (testList.has(test) && labs.contains(testList.lab(test))) {
        plan.rafts(testList.lab(test))
            .forEach(raft -> hash.add(raft + hashOf(test, raft, plan, testList)));
      }
    }
    return hash.toString();
  }
}
