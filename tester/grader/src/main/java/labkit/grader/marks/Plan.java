package labkit.grader.marks;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import labkit.Lab;
import org.jspecify.annotations.Nullable;

/**
 * What is graded, and how many points it is worth.
 *
 * @param name also determines the seeds: a plan with another name has other seeds
 * @param raft the Rafts on which the tests of Lab 4 run
 * @param isolation the weakest isolation that is allowed
 * @param audit the audit in addition to the runs that make the mark
 * @param allowed by id, what single submissions are allowed: classes and members that they may use,
 *     and tests that do not count for them
 * @param given packages that the students got compiled: a submission without one gets the kit's
 */
public record Plan(
    String name,
    RaftSetting raft,
    Isolation isolation,
    AuditChoice audit,
    RunLimits limits,
    StopRules stops,
    List<LabPart> parts,
    Map<String, List<String>> allowed,
    List<String> given) {

  private static final Gson GSON = new Gson();
  private static final String RAFT = "raft";

  public Plan {
    parts = List.copyOf(parts);
    allowed = Map.copyOf(allowed);
    given = List.copyOf(given);
  }

  /** A plan that allows no submission more than the others, whose students wrote all packages. */
  public Plan(
      String name,
      RaftSetting raft,
      Isolation isolation,
      AuditChoice audit,
      RunLimits limits,
      StopRules stops,
      List<LabPart> parts) {
    this(name, raft, isolation, audit, limits, stops, parts, Map.of(), List.of());
  }

  /**
   * A part of the labs, such as 4A. It counts only if each part that it needs has half of its
   * points.
   *
   * @param withFailures the share of its points that is left if any of its runs fails. In a part
   *     that has it, floors reduce the points of the whole part; otherwise, those of each test.
   *     Null is not stored, so plans without this newer field keep their hash.
   */
  public record LabPart(
      String name, List<String> needs, @Nullable Double withFailures, List<PlannedTest> tests) {

    public LabPart {
      needs = List.copyOf(needs);
      tests = List.copyOf(tests);
    }

    /** A part that loses no more points than its failed tests are worth. */
    public LabPart(String name, List<String> needs, List<PlannedTest> tests) {
      this(name, needs, null, tests);
    }

    /** The part with other tests, each made from one of its own. */
    LabPart with(UnaryOperator<PlannedTest> change) {
      return new LabPart(name, needs, withFailures, tests.stream().map(change).toList());
    }

    /** The part whose tests have these numbers of seeds, by their names. */
    LabPart withSeeds(ToIntFunction<String> seeds) {
      return with(test ->
          new PlannedTest(
              test.name, test.points, seeds.applyAsInt(test.name), test.floor, test.after));
    }

    /** The share of its points that is left if any of its runs fails. */
    public double leftWithFailures() {
      return withFailures == null ? 1 : withFailures;
    }

    /** The maximum of points. */
    public double of() {
      return tests.stream().mapToDouble(PlannedTest::points).sum();
    }
  }

  /**
   * A test of a plan.
   *
   * @param points for passing with all seeds
   * @param floor the share of seeds that pass without the part, which is worth nothing
   * @param after a part whose mistakes also fail this test: if a run of that part fails, or a test
   *     of it does not count for the same reason, the other tests of this part get the points of
   *     this one, unless it runs on the kit's Raft and the mistake is one of the submission's own.
   *     Null is not stored, as above.
   */
  public record PlannedTest(
      String name, double points, int seeds, double floor, @Nullable String after) {

    /** A test that always counts. */
    public PlannedTest(String name, double points, int seeds, double floor) {
      this(name, points, seeds, floor, null);
    }
  }

  /** The Raft on which a submission's Lab 4 is run. */
  public enum RaftChoice {
    @SerializedName("own")
    OWN,
    /** The kit's Raft, so that mistakes in Lab 3 cost nothing in Lab 4. */
    @SerializedName("given")
    GIVEN
  }

  /** A plan's setting for the Rafts on which the tests of Lab 4 are run. */
  public enum RaftSetting {
    @SerializedName("own")
    OWN(RaftChoice.OWN),
    @SerializedName("given")
    GIVEN(RaftChoice.GIVEN),
    /** Both. For each test, the better result counts. */
    @SerializedName("both")
    BOTH(RaftChoice.OWN, RaftChoice.GIVEN);

    private final List<RaftChoice> choices;

    RaftSetting(RaftChoice... choices) {
      this.choices = List.of(choices);
    }
  }

  /** The audit that a plan demands besides simulated runs, in which all servers share a process. */
  public enum AuditChoice {
    /** Repeats some tests with each server and each clerk as a process. */
    @SerializedName("processes")
    PROCESSES,
    @SerializedName("none")
    NONE
  }

  /**
   * The limits for runs of a submission.
   *
   * @param patienceSeconds a run counts as hanging after this real time without a step
   * @param runsPerWorker the number of runs after which a worker process is replaced
   */
  public record RunLimits(int patienceSeconds, int heapMb, int runsPerWorker) {

    public static final RunLimits DEFAULT = new RunLimits(20, 1024, 500);

    private static final long LEAST_SILENCE_SECONDS = 60;

    /** The real time without a step after which a run counts as hanging. */
    public Duration patience() {
      return Duration.ofSeconds(patienceSeconds);
    }

    /** The limit for a whole run: an hour by default, which no run reaches that ends at all. */
    public Duration longestRun() {
      return Duration.ofSeconds(180L * patienceSeconds);
    }

    /**
     * The silence after which a whole process counts as dead. It is longer than {@link #patience},
     * so that the process's own watchdog comes first, and long enough for a start.
     */
    public Duration silence() {
      return Duration.ofSeconds(Math.max(LEAST_SILENCE_SECONDS, 3L * patienceSeconds));
    }
  }

  /**
   * When to stop a test early. The remaining seeds count as failed.
   *
   * @param firstFailed stop if this many runs at the beginning have all failed; 0 for never
   * @param alike stop if this many runs have hung or crashed in the same way; 0 for never
   */
  public record StopRules(int firstFailed, int alike) {

    public static final StopRules DEFAULT = new StopRules(10, 3);
  }

  /** The settings that affect how a run ends, so neither points nor the number of seeds. */
  private record OfRuns(String name, RunLimits limits) {}

  /** A hash of all that affects marks. What single submissions may use stands in their results. */
  public String hash() {
    return ShortHash.of(
        GSON.toJson(
            new Plan(name, raft, isolation, audit, limits, stops, parts, Map.of(), given).json()));
  }

  /**
   * The plan as it is stored. The fields {@code allowed} and {@code given} are left out if they are
   * empty, as in plans of earlier versions.
   */
  JsonObject json() {
    JsonObject json = GSON.toJsonTree(this).getAsJsonObject();
    if (allowed.isEmpty()) {
      json.remove("allowed");
    }
    if (given.isEmpty()) {
      json.remove("given");
    }
    return json;
  }

  /** What the plan allows a submission alone. */
  public List<String> allowed(String id) {
    return allowed.getOrDefault(id, List.of());
  }

  /** The classes and members among what the plan allows a submission. */
  public List<String> allowedCode(String id) {
    return allowed(id).stream().filter(item -> !isTest(item)).toList();
  }

  /** The tests among what the plan allows a submission: they do not count for it. */
  public List<String> uncounted(String id) {
    return allowed(id).stream().filter(Plan::isTest).toList();
  }

  /** Whether an allowed item is a test, and no class or member. */
  public static boolean isTest(String item) {
    return item.matches("Test\\w*");
  }

  /**
   * The hash of the settings that affect a single run. So runs stay valid if points, floors or the
   * number of seeds change.
   */
  public String hashOfRuns() {
    return ShortHash.of(GSON.toJson(new OfRuns(name, limits)));
  }

  public Stream<PlannedTest> tests() {
    return parts.stream().flatMap(part -> part.tests().stream());
  }

  /** The test with this name; empty if it is not in the plan. */
  public Optional<PlannedTest> test(String test) {
    return tests().filter(planned -> planned.name().equals(test)).findFirst();
  }

  /** The Rafts on which a lab's tests are run: Lab 3 always uses the submission's own. */
  public List<RaftChoice> rafts(Lab lab) {
    return isOnRaft(lab) ? raft.choices : List.of(RaftChoice.OWN);
  }

  /** The Rafts on which any of the plan's tests run. */
  public Set<RaftChoice> rafts(TestList testList) {
    Set<RaftChoice> all = EnumSet.noneOf(RaftChoice.class);
    labs(testList).forEach(lab -> all.addAll(rafts(lab)));
    return all;
  }

  /** Whether a lab uses a Raft, and another lab writes it. */
  public static boolean isOnRaft(Lab lab) {
    return lab.packages().contains(RAFT) && !lab.testPackage().equals(RAFT);
  }

  /**
   * Whether a mistake that fails tests of an earlier lab can fail those of a later one, too. On the
   * kit's Raft, mistakes of the submission's own cannot.
   */
  boolean canSpread(Lab earlier, Lab later) {
    return !earlier.testPackage().equals(RAFT) || !rafts(later).contains(RaftChoice.GIVEN);
  }

  /** The labs that have tests in this plan. */
  public List<Lab> labs(TestList testList) {
    return tests().map(test -> testList.lab(test.name())).distinct().toList();
  }

  /** The maximum of points. */
  public double of() {
    return parts.stream().mapToDouble(LabPart::of).sum();
  }

  /** The plan with other parts, each made from one of its own. */
  Plan with(UnaryOperator<LabPart> change) {
    List<LabPart> changed = parts.stream().map(change).toList();
    return new Plan(name, raft, isolation, audit, limits, stops, changed, allowed, given);
  }

  /**
   * The same plan with what another one allows single submissions, which changes no marks of
   * others.
   */
  public Plan allowingAsIn(Plan other) {
    return new Plan(name, raft, isolation, audit, limits, stops, parts, other.allowed, given);
  }

  /** The same plan for students who got these packages compiled. */
  public Plan giving(Collection<String> packages) {
    return new Plan(
        name, raft, isolation, audit, limits, stops, parts, allowed, List.copyOf(packages));
  }

  /** The plan in which each test has as many seeds as in a default plan with this number. */
  public Plan withSeeds(int seeds) {
    return with(part -> part.withSeeds(test -> DefaultPlan.seeds(test, seeds)));
  }

  /**
   * The plan with new floors. Tests that are not in the map keep theirs. In a part with the field
   * {@code withFailures}, a floor is never lowered: the skeleton passes less than a solution
   * without just this part.
   */
  public Plan withFloors(Map<String, Double> floors) {
    return with(part ->
        part.with(test -> {
          double measured = floors.getOrDefault(test.name, test.floor);
          double floor = part.withFailures == null ? measured : Math.max(test.floor, measured);
          return new PlannedTest(test.name, test.points, test.seeds, floor, test.after);
        }));
  }
}
