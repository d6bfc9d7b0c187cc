package labkit;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A requirement that a plan may change. Most cannot be changed, or only so far, because a solution
 * that made use of the change would fail a test of something else.
 *
 * @param maxLimit the longest deadline that all tests honor; empty if it cannot be relaxed
 * @param tests a regular expression for the tests that may check it, written as package.Class.test
 */
public record AdaptableRequirement(
    Requirement requirement, Optional<Duration> maxLimit, boolean canBeNote, String tests) {

  // Each lab's tests, other than MIT's.
  private static final String RAFT = "raft\\.(?!RaftTest\\.).*";
  private static final String RSM = "rsm\\.(?!RsmTest\\.).*";
  private static final String KV = "kvraft\\.(?!KvRaftTest\\.).*";
  private static final String SHARDS = "shardkv\\.(?!Shard(Kv|Controller)Test\\.).*";

  public static final List<AdaptableRequirement> ALL =
      List.of(
          relaxable(Requirement.START_RETURNS, 2, RAFT),
          new AdaptableRequirement(
              Requirement.SILENCE_AFTER_KILL,
              Optional.of(Duration.ofSeconds(5)),
              /* canBeNote= */ true,
              ".*\\.TestContractKill3[AB]"),
          relaxable(Requirement.DEPOSED_SUBMIT, 4, RSM + "|.*\\.TestLeaderPartition4A"),
          relaxable(Requirement.FOLLOWER_SUBMIT, 3, RSM),
          relaxable(Requirement.SUBMIT_RETURNS, 9, RSM),
          relaxable(Requirement.REPLICAS_EXECUTE, 9, RSM),
          relaxable(Requirement.KILLED_SUBMIT, 10, RSM),
          relaxable(Requirement.CLERK_RETURNS, 20, KV),
          new AdaptableRequirement(
              Requirement.RESULT_KEPT, Optional.empty(), /* canBeNote= */ true, RSM),
          relaxable(Requirement.CALL_RETURNS, 30, SHARDS));

  private static final String SEE_MANUAL = "see docs/instructors/adapting.md";

  private static AdaptableRequirement relaxable(
      Requirement requirement, int maxSeconds, String tests) {
    return new AdaptableRequirement(
        requirement, Optional.of(Duration.ofSeconds(maxSeconds)), /* canBeNote= */ false, tests);
  }

  public boolean mayBeCheckedBy(String testClass, String test) {
    return (testClass + "." + test).matches(tests);
  }

  /** Whether these changes set the deadline to what it is anyway. */
  public boolean keepsStandardLimit(Adaptations changes) {
    return changes
        .limitOf(requirement)
        .filter(it -> it.equals(requirement.standardLimit()))
        .isPresent();
  }

  /** Why a plan cannot give this value to the requirement with this name; empty if it can. */
  public static Optional<String> findProblem(String name, String value) {
    Optional<AdaptableRequirement> known =
        ALL.stream().filter(it -> it.requirement.name().equals(name)).findFirst();
    if (known.isPresent()) {
      return known.get().findProblem(value);
    }
    if (name.equals(Requirement.PROMPT_SEND.name())) {
      return Optional.of("it already gets only a note");
    }
    return Optional.of(
        Stream.of(Requirement.values()).anyMatch(it -> it.name().equals(name))
            ? "the tests cannot honor a change to it, because other checks depend on it; "
                + SEE_MANUAL
            : "no such requirement; you can change "
                + ALL.stream().map(it -> it.requirement.name()).collect(Collectors.joining(", ")));
  }

  private Optional<String> findProblem(String value) {
    if (value.strip().equalsIgnoreCase(Adaptations.NOTE)) {
      if (!canBeNote) {
        return Optional.of(
            "it cannot be a note, because a test cannot go on until it is met; relax it instead");
      }
      return value.equals(Adaptations.NOTE)
          ? Optional.empty()
          : Optional.of("write \"note\" in lowercase, without spaces");
    }
    if (maxLimit.isEmpty()) {
      return Optional.of("it has no deadline to relax, so it can only be \"note\"");
    }
    Duration limit = Adaptations.parseLimit(value).orElse(null);
    if (limit == null) {
      return Optional.of(
          "expected a whole number of seconds with its unit, such as \"%s\""
                  .formatted(Requirement.describe(maxLimit.get()))
              + (canBeNote ? ", or \"note\"" : ""));
    }
    if (limit.compareTo(requirement.standardLimit()) < 0) {
      return Optional.of(
          "a deadline can only be relaxed, and this one is "
              + Requirement.describe(requirement.standardLimit()));
    }
    return maxLimit
        .filter(max -> limit.compareTo(max) > 0)
        .map(max ->
            "the tests can honor at most %s, because a slower solution would miss other deadlines"
                .formatted(Requirement.describe(max)));
  }
}
