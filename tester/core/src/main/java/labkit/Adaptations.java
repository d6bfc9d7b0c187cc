package labkit;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.commons.io.function.Uncheck;
import org.jspecify.annotations.Nullable;

/**
 * How a course has adapted its lab: the {@code changes} in its plan. Each field is null if the plan
 * leaves it out. {@link AdaptableRequirement} says what the tests can honor.
 *
 * @param requirements by the name of a {@link Requirement}, a limit such as "3 s", or "note"
 * @param withheld the tests that are graded, but not handed out
 * @param suspectLines false if reports must not point at the student's code
 */
public record Adaptations(
    @Nullable Map<String, String> requirements,
    @Nullable List<String> withheld,
    @Nullable Boolean suspectLines) {

  public static final Adaptations NONE = new Adaptations(null, null, null);

  /** Tests keep limits in constants, so a JVM gets its adaptations from its class path. */
  public static final String RESOURCE = "adaptations.json";

  static final String NOTE = "note";

  private static final String PLAN_KEY = "changes";
  private static final Pattern LIMIT = Pattern.compile("(\\d{1,6}) ?s");

  public Adaptations {
    // Sorted, so that their order in the file does not affect the plan's hash.
    requirements =
        requirements == null ? null : Collections.unmodifiableMap(new TreeMap<>(requirements));
  }

  private static final class Current {
    static final Adaptations VALUE =
        Resources.text(RESOURCE)
            .map(Adaptations::parse)
            .orElseGet(() -> KitJar.isInHandout() ? read(handoutPlan()) : NONE);
  }

  /** The adaptations that this JVM's tests follow: the grader's, or else the handout's. */
  public static Adaptations current() {
    return Current.VALUE;
  }

  private static Path handoutPlan() {
    return HandoutPlans.newest(KitJar.HOME);
  }

  /**
   * What a JVM that runs these labs' tests must be told, because an earlier plan grades some of
   * them. A JVM has only one value for each requirement, so if the labs have different plans, it
   * takes the value from the lab that states the requirement.
   */
  public static Optional<Adaptations> ofEarlierPlans(ProjectLayout handout, List<Lab> labs) {
    List<Path> plans =
        labs.stream().map(lab -> HandoutPlans.of(handout, lab.part())).distinct().toList();
    if (plans.equals(List.of(HandoutPlans.newest(handout)))) {
      return Optional.empty();
    }
    if (plans.size() == 1) {
      return Optional.of(read(plans.getFirst()));
    }
    Adaptations newest = read(HandoutPlans.newest(handout));
    Map<String, String> requirements = new TreeMap<>(newest.changedRequirements());
    for (Requirement each : Requirement.values()) {
      String value =
          read(HandoutPlans.of(handout, String.valueOf(each.lab())))
              .changedRequirements()
              .get(each.name());
      if (value != null) {
        requirements.put(each.name(), value);
      }
    }
    return Optional.of(new Adaptations(requirements, null, newest.suspectLines));
  }

  /** Describes a key that an edit of the handout's plan has repeated. */
  public static Optional<String> conflictInHandout() throws IOException {
    Path plan = handoutPlan();
    return KitJar.isInHandout() && Files.isRegularFile(plan)
        ? DuplicateKey.find(TextFile.read(plan)).map(key -> key.describe(plan))
        : Optional.empty();
  }

  /** Reads a plan's. A missing or damaged plan has none here, because the grader reports that. */
  public static Adaptations read(Path plan) {
    return Files.isRegularFile(plan)
        ? TextFile.tryDecode(Uncheck.get(() -> TextFile.readBytes(plan)))
            .map(Adaptations::parse)
            .orElse(NONE)
        : NONE;
  }

  private static Adaptations parse(String plan) {
    try {
      return JsonParser.parseString(plan) instanceof JsonObject json
              && json.get(PLAN_KEY) instanceof JsonObject changes
          ? new Gson().fromJson(changes, Adaptations.class)
          : NONE;
    } catch (JsonParseException _) {
      return NONE;
    }
  }

  /** The contents of a {@link #RESOURCE}. */
  public String toResource() {
    return new Gson().toJson(Map.of(PLAN_KEY, this));
  }

  public Map<String, String> changedRequirements() {
    return requirements == null ? Map.of() : requirements;
  }

  public List<String> withheldTests() {
    return withheld == null ? List.of() : withheld;
  }

  public boolean showsSuspectLines() {
    return suspectLines == null || suspectLines;
  }

  /** What a run depends on, and what students may know. */
  public Adaptations withoutWithheld() {
    return new Adaptations(requirements, null, suspectLines);
  }

  /** Whether a violation of this requirement costs no points. */
  boolean isNote(Requirement requirement) {
    return NOTE.equals(changedRequirements().get(requirement.name()));
  }

  /** Empty unless the course has set its own. */
  public Optional<Duration> limitOf(Requirement requirement) {
    String value = changedRequirements().get(requirement.name());
    return value == null ? Optional.empty() : parseLimit(value);
  }

  static Optional<Duration> parseLimit(String text) {
    Matcher limit = LIMIT.matcher(text);
    return limit.matches()
        ? Optional.of(Duration.ofSeconds(Long.parseLong(limit.group(1))))
        : Optional.empty();
  }
}
