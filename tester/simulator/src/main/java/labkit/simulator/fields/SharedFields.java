package labkit.simulator.fields;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;
import labkit.simulator.hooks.AccessSite;
import labkit.simulator.hooks.StaticFieldHooks;
import org.jspecify.annotations.Nullable;

/**
 * Finds the solution's static fields that change in one run, and have more than one user: servers,
 * lifetimes of a server, or the test's client threads.
 *
 * <p>A field also changes if an object that it leads to does. To see that, its {@link Checksum} is
 * taken when its user changes and when the run ends, so a change that is undone in between is
 * missed.
 */
@SuppressWarnings("ReferenceEquality")
public final class SharedFields implements StaticFieldHooks.Listener {

  /** Later checksums become ever rarer, so that a constant table stays cheap. */
  private static final int DENSE_SAMPLES = 100;

  private static final int MAX_NOTES = 3;

  private final SolutionOutline solution;
  private final Supplier<RunningThread> runningThread;
  private final Checksum checksum;
  private final Map<String, Usage> usageByField = new LinkedHashMap<>();

  /** What has happened to one field. */
  private static final class Usage {
    private final AccessSite firstSite;
    private RunningThread latestUser;
    private @Nullable Object value;
    private OptionalLong firstChecksum = OptionalLong.empty();
    private boolean hasChanged;
    private int userChanges;

    /** The two users that show best that the field is shared; the same one until there are two. */
    private RunningThread first;

    private RunningThread second;

    Usage(AccessSite site, RunningThread user) {
      firstSite = site;
      latestUser = user;
      first = user;
      second = user;
    }
  }

  public SharedFields(SolutionOutline solution, Supplier<RunningThread> runningThread) {
    this.solution = solution;
    this.runningThread = runningThread;
    checksum = new Checksum(solution);
  }

  @Override
  public void onUse(
      String owner, String name, @Nullable Object value, boolean isWrite, AccessSite site) {
    if (!solution.contains(owner)) {
      return;
    }
    RunningThread user = runningThread.get();
    String field = owner + "." + name;
    boolean isNew = !usageByField.containsKey(field);
    Usage usage = usageByField.computeIfAbsent(field, _ -> new Usage(site, user));
    usage.value = value;
    usage.hasChanged |= isNew && isWrite;
    boolean isDue = isNew || isWrite;
    if (!isSameUser(user, usage.latestUser)) {
      usage.latestUser = user;
      addUser(usage, user);
      usage.userChanges++;
      isDue |= usage.userChanges < DENSE_SAMPLES || Integer.bitCount(usage.userChanges) == 1;
    }
    if (isDue) {
      sample(usage);
    }
  }

  private static boolean isSameUser(RunningThread one, RunningThread other) {
    return one.host() == other.host() && (one.host() != null || one.number() == other.number());
  }

  /** Prefers servers, because a test's thread may only be making a call for one. */
  private static void addUser(Usage usage, RunningThread user) {
    if (usage.first.server().isEmpty() && user.server().isPresent()) {
      usage.second = usage.first;
      usage.first = user;
    } else if (!isSameUser(user, usage.first)
        && (usage.first == usage.second
            || (usage.second.server().isEmpty() && user.server().isPresent()))) {
      usage.second = user;
    }
  }

  private void sample(Usage usage) {
    OptionalLong now = usage.hasChanged ? OptionalLong.empty() : checksum.of(usage.value);
    if (usage.firstChecksum.isEmpty()) {
      usage.firstChecksum = now;
    } else if (now.isPresent()) {
      usage.hasChanged = !now.equals(usage.firstChecksum);
    }
  }

  /** Describes the first few fields. Call this when the run is over. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    usageByField.forEach((field, usage) -> describe(field, usage).ifPresent(notes::add));
    return notes.stream().limit(MAX_NOTES).toList();
  }

  private Optional<String> describe(String field, Usage usage) {
    sample(usage);
    if (!usage.hasChanged || usage.first == usage.second) {
      return Optional.empty();
    }
    return Optional.of(
        ("the static field %s (%s) changed during the run, and was used by %s. On real machines,"
                + " each process would have its own copy, and lose it in a crash. Unless the field"
                + " is only for debugging, make it an instance field.")
            .formatted(
                SolutionOutline.simpleName(field),
                usage.firstSite.place(),
                describeUsers(usage.first, usage.second)));
  }

  private static String describeUsers(RunningThread first, RunningThread second) {
    if (first.server().isEmpty()) {
      return "two of the test's threads, such as clients";
    }
    String server = "S" + first.server().getAsInt();
    if (second.server().isEmpty()) {
      return server + " and one of the test's threads, such as a client";
    }
    return first.server().equals(second.server())
        ? server + " before and after a restart"
        : server + " and S" + second.server().getAsInt();
  }
}
