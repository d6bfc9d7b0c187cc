package labkit.grader.grades;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.annotations.SerializedName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import labkit.Adaptations;
import labkit.KitVersion;
import labkit.Lab;
import labkit.sandbox.Isolation;
import org.jspecify.annotations.Nullable;

/**
 * A grading plan: which tests run, and what they are worth. Its given packages are those that
 * students received precompiled; a submission that lacks one is graded with the kit's.
 *
 * @param name the secret seeds are derived from this name, so renaming the plan changes them
 * @param isolation the weakest acceptable sandbox for running submissions
 * @param allowed waivers by submission id: forbidden classes and members that it may use, and tests
 *     that do not count for it
 * @param testsVersion the version of the tests that the plan was written for. It selects nothing,
 *     and is null in the earliest plans.
 * @param changes null unless the course has adapted the lab
 * @param byHand the points for each part that staff grade by hand; null if there are none
 */
public record Plan(
    String name,
    @SerializedName("raft") RaftSetting raftSetting,
    Isolation isolation,
    AuditMode audit,
    RunLimits limits,
    StopRules stops,
    List<LabPart> parts,
    Map<String, List<String>> allowed,
    @SerializedName("given") List<String> givenPackages,
    @SerializedName("rules") @Nullable String testsVersion,
    @Nullable Adaptations changes,
    @Nullable Map<String, Double> byHand) {

  private static final Gson GSON = new Gson();
  private static final String RAFT_PACKAGE = "raft";

  public Plan {
    parts = List.copyOf(parts);
    allowed = Collections.unmodifiableMap(new TreeMap<>(allowed)); // a stable order in the file
    givenPackages = List.copyOf(givenPackages);
  }

  public Plan(
      String name,
      RaftSetting raft,
      Isolation isolation,
      AuditMode audit,
      RunLimits limits,
      StopRules stops,
      List<LabPart> parts) {
    this(name, raft, isolation, audit, limits, stops, parts, Map.of(), List.of(), null, null, null);
  }

  /**
   * A part of a lab, such as 4A.
   *
   * @param needs prerequisites: this part counts only if each of these parts earns at least half
   *     its points
   * @param withFailures multiplies the part's points if any run fails. If set, the tests' floors
   *     ({@link PlannedTest#floor}) are deducted from the part's total instead of from each test.
   *     If null, it counts as 1 and is left out of the JSON, so older plans keep their hash.
   */
  public record LabPart(
      String name, List<String> needs, @Nullable Double withFailures, List<PlannedTest> tests) {

    public LabPart {
      needs = List.copyOf(needs);
      tests = List.copyOf(tests);
    }

    LabPart mapTests(UnaryOperator<PlannedTest> change) {
      return new LabPart(name, needs, withFailures, tests.stream().map(change).toList());
    }

    public double failureMultiplier() {
      return withFailures == null ? 1 : withFailures;
    }

    public double maxPoints() {
      return tests.stream().mapToDouble(PlannedTest::points).sum();
    }
  }

  /**
   * A test in a plan.
   *
   * @param points awarded in full only if every seed passes
   * @param floor the fraction of seeds that pass even if the part is unimplemented; those earn
   *     nothing
   * @param after the name of an earlier part whose bugs also fail this test, or null. To avoid
   *     penalizing one bug twice, this test is excluded if that part, or a part that it depends on
   *     in turn, has a failure. The test's points then go to the rest of its own part. Lab 3
   *     failures do not excuse a test that runs on the kit's Raft.
   */
  public record PlannedTest(
      String name, double points, int seeds, double floor, @Nullable String after) {

    public PlannedTest(String name, double points, int seeds, double floor) {
      this(name, points, seeds, floor, null);
    }

    PlannedTest withSeeds(int count) {
      return new PlannedTest(name, points, count, floor, after);
    }
  }

  /** The Raft that a later lab, such as Lab 4, runs on: the student's or the kit's. */
  public enum RaftImplementation {
    @SerializedName("own")
    OWN,
    /** The kit's Raft, so that bugs in Lab 3 cost nothing in Lab 4. */
    @SerializedName("given")
    GIVEN
  }

  /** Which Raft implementations a plan uses for the labs that build on Raft. */
  public enum RaftSetting {
    @SerializedName("own")
    OWN(RaftImplementation.OWN),
    @SerializedName("given")
    GIVEN(RaftImplementation.GIVEN),
    /** Both. For each test, the better result counts. */
    @SerializedName("both")
    BOTH(RaftImplementation.OWN, RaftImplementation.GIVEN);

    private final List<RaftImplementation> implementations;

    RaftSetting(RaftImplementation... implementations) {
      this.implementations = List.of(implementations);
    }
  }

  /** Whether to check that servers share no memory, which the simulator's single JVM hides. */
  public enum AuditMode {
    /** Reruns some tests with each server and clerk in a separate process. */
    @SerializedName("processes")
    PROCESSES,
    @SerializedName("none")
    NONE
  }

  /**
   * Resource limits for a submission's runs.
   *
   * @param timeoutSeconds a run is considered hung after this much real time without progress
   * @param runsPerWorker a worker process is replaced after this many runs
   */
  public record RunLimits(
      @SerializedName("patienceSeconds") int timeoutSeconds, int heapMb, int runsPerWorker) {

    public static final RunLimits DEFAULT = new RunLimits(20, 1024, 500);

    private static final long MIN_SILENCE_SECONDS = 60;
    private static final long MAX_SILENCE_IN_TIMEOUTS = 3;
    private static final long MAX_RUN_TIME_IN_TIMEOUTS = 180;

    public Duration timeout() {
      return Duration.ofSeconds(timeoutSeconds);
    }

    /** The limit on a whole run: an hour by default, far more than any terminating run needs. */
    public Duration maxRunTime() {
      return Duration.ofSeconds(MAX_RUN_TIME_IN_TIMEOUTS * timeoutSeconds);
    }

    /**
     * A worker that is silent for this long is considered dead. The limit leaves time for the
     * worker to start, and for its own watchdog to report a {@link #timeout} first.
     */
    public Duration maxSilence() {
      return Duration.ofSeconds(
          Math.max(MIN_SILENCE_SECONDS, MAX_SILENCE_IN_TIMEOUTS * timeoutSeconds));
    }
  }

  /**
   * When to stop a test early; 0 disables a rule. The remaining seeds count as failed.
   *
   * @param maxInitialFailures stop if the test starts with this many failures and no pass
   * @param maxSimilarCrashes stop once this many runs have hung or crashed in the same way
   */
  public record StopRules(
      @SerializedName("firstFailed") int maxInitialFailures,
      @SerializedName("alike") int maxSimilarCrashes) {

    public static final StopRules DEFAULT = new StopRules(10, 3);
  }

  private record RunSettings(
      String name,
      RunLimits limits,
      @Nullable String rules,
      @Nullable Map<String, String> requirements) {}

  /** Hashes the whole plan, except the per-student waivers ({@code allowed}). */
  public String hash() {
    JsonObject json = toJson();
    json.remove("allowed");
    return ShortHash.of(GSON.toJson(json));
  }

  /** Omits {@code allowed} and {@code given} if they are empty, as earlier kits did. */
  JsonObject toJson() {
    JsonObject json = GSON.toJsonTree(this).getAsJsonObject();
    if (allowed.isEmpty()) {
      json.remove("allowed");
    }
    if (givenPackages.isEmpty()) {
      json.remove("given");
    }
    return json;
  }

  /** The otherwise forbidden classes and members that a submission may use. */
  public List<String> allowedCode(String id) {
    return allowed.getOrDefault(id, List.of()).stream().filter(item -> !isTestName(item)).toList();
  }

  public List<String> waivedTests(String id) {
    return allowed.getOrDefault(id, List.of()).stream().filter(Plan::isTestName).toList();
  }

  /** Whether an entry in {@code allowed} names a test rather than a class or member. */
  public static boolean isTestName(String item) {
    return item.matches("Test\\w*(@.+)?");
  }

  /**
   * Hashes the name, limits, version and requirements, which affect runs. Stored runs with another
   * hash are invalid.
   */
  public String runSettingsHash() {
    return ShortHash.of(
        GSON.toJson(new RunSettings(name, limits, testsVersion, adaptations().requirements())));
  }

  public Stream<PlannedTest> tests() {
    return parts.stream().flatMap(part -> part.tests().stream());
  }

  public Optional<PlannedTest> test(String test) {
    return tests().filter(planned -> planned.name().equals(test)).findFirst();
  }

  /** The Raft implementations that a lab's tests run on. Lab 3 always uses the submission's own. */
  public List<RaftImplementation> rafts(Lab lab) {
    return raftSetting != RaftSetting.OWN && buildsOnRaft(lab) // which looks at the disk
        ? raftSetting.implementations
        : List.of(RaftImplementation.OWN);
  }

  public Set<RaftImplementation> rafts(TestList testList) {
    Set<RaftImplementation> all = EnumSet.noneOf(RaftImplementation.class);
    labs(testList).forEach(lab -> all.addAll(rafts(lab)));
    return all;
  }

  /** Whether the lab uses Raft without implementing or extending it. */
  public static boolean buildsOnRaft(Lab lab) {
    return lab.packages().contains(RAFT_PACKAGE) && !lab.studentPackages().contains(RAFT_PACKAGE);
  }

  /**
   * Whether a bug that fails the earlier lab could also fail the later one. A bug in the
   * submission's Raft cannot affect a lab that runs on the kit's Raft.
   */
  boolean canAffect(Lab earlier, Lab later) {
    return !earlier.testPackage().equals(RAFT_PACKAGE)
        || !rafts(later).contains(RaftImplementation.GIVEN);
  }

  /** The labs' parts in which this plan awards points, however it groups and names them. */
  public Set<TestList.Part> gradedParts(TestList testList) {
    return tests()
        .filter(test -> test.points() > 0)
        .map(test -> testList.part(test.name()))
        .collect(Collectors.toSet());
  }

  public List<Lab> labs(TestList testList) {
    return tests().map(test -> testList.lab(test.name())).distinct().toList();
  }

  /** The packages that students write themselves, unlike those that the kit supplies. */
  public Set<String> submittedPackages(TestList testList) {
    Set<String> packages = Lab.packagesOf(labs(testList));
    givenPackages.forEach(packages::remove);
    if (!rafts(testList).contains(RaftImplementation.OWN)) {
      packages.remove(RAFT_PACKAGE);
    }
    return packages;
  }

  public List<HandPart> handParts() {
    return byHand == null
        ? List.of()
        : byHand.entrySet().stream().map(it -> new HandPart(it.getKey(), it.getValue())).toList();
  }

  /** What the tests are worth. */
  public double maxPoints() {
    return parts.stream().mapToDouble(LabPart::maxPoints).sum();
  }

  /** The components that a copy of a plan may change. */
  private final class Copy {
    String name = Plan.this.name;
    RaftSetting raftSetting = Plan.this.raftSetting;
    Isolation isolation = Plan.this.isolation;
    List<LabPart> parts = Plan.this.parts;
    Map<String, List<String>> allowed = Plan.this.allowed;
    List<String> givenPackages = Plan.this.givenPackages;
    @Nullable String testsVersion = Plan.this.testsVersion;
    @Nullable Adaptations changes = Plan.this.changes;
    @Nullable Map<String, Double> byHand = Plan.this.byHand;
  }

  private Plan with(Consumer<Copy> change) {
    Copy copy = new Copy();
    change.accept(copy);
    return new Plan(
        copy.name,
        copy.raftSetting,
        copy.isolation,
        audit,
        limits,
        stops,
        copy.parts,
        copy.allowed,
        copy.givenPackages,
        copy.testsVersion,
        copy.changes,
        copy.byHand);
  }

  Plan mapTests(UnaryOperator<PlannedTest> change) {
    List<LabPart> changed = parts.stream().map(part -> part.mapTests(change)).toList();
    return with(copy -> copy.parts = changed);
  }

  /** A copy with only these tests. A part that is left empty goes, and no other part needs it. */
  public Plan keepingTests(Predicate<String> isKept) {
    List<LabPart> kept = new ArrayList<>();
    for (LabPart part : parts) {
      List<PlannedTest> tests = part.tests.stream().filter(it -> isKept.test(it.name)).toList();
      List<String> needs = kept.stream().map(LabPart::name).filter(part.needs::contains).toList();
      if (!tests.isEmpty()) {
        kept.add(new LabPart(part.name, needs, part.withFailures, tests));
      }
    }
    return with(copy -> copy.parts = kept);
  }

  /** A copy for a handout, where it needs no sandbox and must not reveal anybody's waivers. */
  public Plan forStudents() {
    return with(copy -> {
      copy.isolation = Isolation.NONE;
      copy.allowed = Map.of();
      copy.byHand = null;
      copy.givenPackages = List.of();
      copy.changes = changes == null ? null : changes.withoutWithheld();
    });
  }

  public Adaptations adaptations() {
    return changes == null ? Adaptations.NONE : changes;
  }

  public TestVersion writtenFor() {
    return new TestVersion(testsVersion);
  }

  /** A copy that is meant for this kit's tests. */
  public Plan forTheseTests() {
    return writtenFor().isCurrent() ? this : with(copy -> copy.testsVersion = KitVersion.ofTests());
  }

  public Plan withName(String newName) {
    return with(copy -> copy.name = newName);
  }

  public Plan withRaft(RaftSetting raft) {
    return with(copy -> copy.raftSetting = raft);
  }

  public Plan withoutWaivers() {
    return with(copy -> copy.allowed = Map.of());
  }

  public Plan withGivenPackages(Collection<String> packages) {
    return with(copy -> copy.givenPackages = List.copyOf(packages));
  }

  /** A copy with this many seeds for each of MIT's tests, and fewer for those the kit adds. */
  public Plan withSeeds(int seeds) {
    return mapTests(test -> test.withSeeds(DefaultPlan.scaledSeeds(test.name, seeds)));
  }

  /**
   * A copy with at least these floors. They are measured on the starter code, which passes fewer
   * seeds than a solution that lacks only one part, so they never justify a lower one.
   */
  public Plan withFloors(Map<String, Double> floors) {
    return mapTests(test -> {
      double floor = Math.max(test.floor, floors.getOrDefault(test.name, 0.0));
      return new PlannedTest(test.name, test.points, test.seeds, floor, test.after);
    });
  }
}
