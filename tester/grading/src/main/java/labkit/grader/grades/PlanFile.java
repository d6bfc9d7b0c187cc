package labkit.grader.grades;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToDoubleFunction;
import java.util.stream.Collectors;
import labkit.AdaptableRequirement;
import labkit.DuplicateKey;
import labkit.TestName;
import labkit.TextFile;
import labkit.UsageException;
import labkit.grader.grades.FileFormat.UnknownFormatException;
import labkit.grader.grades.Plan.LabPart;
import labkit.grader.grades.Plan.PlannedTest;
import labkit.grader.grades.Plan.RunLimits;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes {@code plan.json}, the grading plan. Unknown fields and invalid values are
 * errors. The {@link FileFormat} number is not part of the plan, so it does not affect its hash.
 */
public final class PlanFile {

  public static final String NAME = "plan.json";

  private static final int MAX_SEEDS = 100_000;
  private static final int MIN_HEAP_MB = 64;
  private static final Gson GSON = new Gson();

  private final Plan plan;
  private final List<String> problems = new ArrayList<>();

  private PlanFile(Plan plan) {
    this.plan = plan;
  }

  public static void write(Path file, Plan plan) throws IOException {
    JsonFile.writeText(file, format(plan));
  }

  public static String format(Plan plan) {
    return PlanFormatter.format(FileFormat.withFormatNumber(plan.toJson())) + "\n";
  }

  /** Changes an instructor's plan file, and keeps its previous text beside it. */
  public static void update(Path file, Plan plan) throws IOException {
    Path backup = file.resolveSibling(file.getFileName() + ".bak");
    for (int number = 2; Files.exists(backup, LinkOption.NOFOLLOW_LINKS); number++) {
      backup = file.resolveSibling(file.getFileName() + "." + number + ".bak");
    }
    Files.copy(file, backup);
    write(file.toRealPath(), plan);
    System.err.println("saved the previous plan as " + backup);
  }

  // ---- Reading

  /** Reads a plan, or throws a {@link UsageException} with one line per error found. */
  public static Plan read(Path file, TestList testList) throws UnknownFormatException {
    Plan plan = convert(file, parse(file), TestMetadata::floor);
    throwIfAny(file, new PlanFile(plan).check(testList));
    return plan;
  }

  /** Checks only the plan's shape, since another version's may name tests that this kit lacks. */
  public static Plan readUnchecked(Path file) throws UnknownFormatException {
    return fromJson(file, parse(file));
  }

  /** The same for a plan that is part of this file, or an earlier version of it. */
  public static Plan fromJson(Path file, JsonElement plan) throws UnknownFormatException {
    // This kit knows only its own tests' floors. Others would change what stored grades mean.
    Plan asWritten = convert(file, plan.deepCopy(), _ -> 0);
    return asWritten.writtenFor().isCurrent()
        ? convert(file, plan, TestMetadata::floor)
        : asWritten;
  }

  private static Plan convert(Path file, JsonElement plan, ToDoubleFunction<String> defaultFloor)
      throws UnknownFormatException {
    if (!(FileFormat.removeFormatNumber(file.toString(), plan) instanceof JsonObject json)) {
      throw new UsageException(file + " is not a valid plan: it must contain a JSON object");
    }
    if (json.has("seeds")) { // reported once, not for each test that inherits it
      throwIfAny(file, JsonShape.problems(json.get("seeds"), int.class, "seeds"));
    }
    addDefaults(json, defaultFloor);
    quoteRequirements(json);
    throwIfAny(file, JsonShape.problems(json, Plan.class));
    return GSON.fromJson(json, Plan.class);
  }

  /** Like {@link #read}, but returns empty if the file is missing or invalid. */
  public static Optional<Plan> tryRead(Path file, TestList testList) throws UnknownFormatException {
    try {
      return Optional.of(read(file, testList));
    } catch (UsageException _) {
      return Optional.empty();
    }
  }

  /** False only for JSON that is clearly something else. */
  public static boolean mayBePlan(Path file) {
    try {
      return parse(file) instanceof JsonObject plan && plan.has("parts");
    } catch (UsageException _) {
      return true;
    }
  }

  /** Also true if the plan cannot be read. */
  static boolean mayHaveGivenPackages(Path file) {
    try {
      return parse(file) instanceof JsonObject plan
          && plan.get("given") instanceof JsonArray given
          && !given.isEmpty();
    } catch (UsageException _) {
      return true;
    }
  }

  static void throwIfAny(Path file, List<String> problems) {
    if (!problems.isEmpty()) {
      throw new UsageException(
          problems.stream().map(each -> file + ": " + each).collect(Collectors.joining("\n")));
    }
  }

  private static JsonElement parse(Path file) {
    String text = readText(file);
    try {
      return JsonFile.parseOrThrow(text);
    } catch (JsonParseException | IOException e) {
      String message = String.valueOf(e.getMessage());
      throw new UsageException(file + ", " + JsonSyntaxError.describe(text, message));
    }
  }

  /**
   * Call this before grading by a plan. {@link #read} alone takes a repeated key's last value, so
   * that stored results still open, and its errors could come from the value that was dropped.
   */
  public static void requireUniqueKeys(Path file) {
    DuplicateKey.find(readText(file))
        .ifPresent(key -> {
          throw new UsageException(key.describe(file));
        });
  }

  static String readText(Path file) {
    try {
      return TextFile.read(file);
    } catch (NoSuchFileException _) {
      throw new UsageException(
          "plan %s not found; create it with build/grade plan %s".formatted(file, file));
    } catch (IOException _) {
      throw new UsageException("cannot read " + file);
    }
  }

  /** No number is valid there, but as a string it gets advice that fits its requirement. */
  private static void quoteRequirements(JsonObject plan) {
    if (plan.get("changes") instanceof JsonObject changes
        && changes.get("requirements") instanceof JsonObject requirements) {
      requirements
          .asMap()
          .replaceAll((_, value) ->
              new JsonPrimitive(value.isJsonPrimitive() ? value.getAsString() : value.toString()));
    }
  }

  // ---- Defaults

  /**
   * Fills in missing fields, at any depth. The top-level {@code seeds} is the default for every
   * test.
   */
  private static void addDefaults(JsonObject plan, ToDoubleFunction<String> defaultFloor) {
    JsonElement seeds = plan.remove("seeds");
    Object defaultSeeds = seeds == null ? DefaultPlan.DEFAULT_SEEDS : seeds;
    // These defaults have an empty name and no parts, which validation rejects later.
    Plan defaults = DefaultPlan.withDefaults("", List.of());
    addMissing(plan, GSON.toJsonTree(defaults).getAsJsonObject().asMap());
    for (JsonObject part : objectsIn(plan, "parts")) {
      addMissing(part, Map.of("needs", List.of()));
      for (JsonObject test : objectsIn(part, "tests")) {
        String name = test.get("name") instanceof JsonPrimitive it ? it.getAsString() : "";
        addMissing(test, Map.of("seeds", defaultSeeds, "floor", defaultFloor.applyAsDouble(name)));
      }
    }
  }

  private static void addMissing(JsonObject json, Map<String, ?> fields) {
    fields.forEach((name, value) -> {
      JsonElement standard = GSON.toJsonTree(value);
      if (!json.has(name)) {
        json.add(name, standard);
      } else if (json.get(name) instanceof JsonObject given && standard instanceof JsonObject all) {
        addMissing(given, all.asMap());
      }
    });
  }

  /** The objects in an array field; empty if the field is not an array. */
  static List<JsonObject> objectsIn(JsonObject json, String name) {
    return json.get(name) instanceof JsonArray array
        ? array.asList().stream()
            .filter(JsonElement::isJsonObject)
            .map(JsonElement::getAsJsonObject)
            .toList()
        : List.of();
  }

  // ---- Validation

  private List<String> check(TestList testList) {
    require(!plan.name().isBlank(), "the plan needs a name");
    checkParts();
    Set<String> seen = new HashSet<>();
    for (PlannedTest test : plan.tests().toList()) {
      checkTest(test, testList);
      require(seen.add(test.name()), "%s is listed twice", test.name());
    }
    require(!seen.isEmpty(), "the plan contains no tests");
    for (String id : plan.allowed().keySet()) { // submissions with individual waivers
      for (String test : plan.waivedTests(id)) {
        require(testList.has(test), "allowed.%s: unknown test %s", id, test);
      }
    }
    for (String name : plan.givenPackages()) { // packages that the course provides
      boolean isLabPackage = testList.packages().contains(name);
      require(isLabPackage, "'%s', listed under 'given', is not a lab package", name);
    }
    checkAdaptations(testList);
    RunLimits limits = plan.limits();
    require(limits.timeoutSeconds() >= 1, "limits: 'patienceSeconds' must be at least 1");
    require(limits.heapMb() >= MIN_HEAP_MB, "limits: 'heapMb' must be at least %d", MIN_HEAP_MB);
    require(limits.runsPerWorker() >= 1, "limits: 'runsPerWorker' must be at least 1");
    return problems;
  }

  private void checkAdaptations(TestList testList) {
    Map<String, String> requirements = plan.adaptations().changedRequirements();
    requirements.forEach((name, value) ->
        AdaptableRequirement.findProblem(name, value)
            .ifPresent(problem ->
                problems.add(
                    "changes.requirements.%s: %s".formatted(JsonShape.excerpt(name), problem))));
    for (String test : plan.adaptations().withheldTests()) {
      testList
          .problemWithName(test)
          .ifPresent(problem -> problems.add("changes.withheld: " + problem));
      require(
          !TestName.of(test).isExploration(),
          "changes.withheld: %s cannot be withheld, because make explore needs its scenarios",
          test);
    }
  }

  /** Records a problem unless the condition holds; does not throw. */
  private void require(boolean condition, String problem, @Nullable Object... values) {
    if (!condition) {
      problems.add(problem.formatted(values));
    }
  }

  private void requireFraction(String owner, String field, double value) {
    require(
        value >= 0 && value <= 1,
        "%s: '%s' is %s; it must be between 0 and 1",
        owner,
        field,
        value);
  }

  /** A part may depend only on earlier parts, which rules out cycles. */
  private void checkParts() {
    Set<String> partsSoFar = new HashSet<>();
    for (LabPart part : plan.parts()) {
      require(!part.name().isBlank(), "each part needs a name");
      for (String needed : part.needs()) {
        require(
            partsSoFar.contains(needed),
            "part %s depends on %s, but a part can depend only on parts listed before it",
            part.name(),
            needed);
      }
      require(partsSoFar.add(part.name()), "two parts are named %s", part.name());
      requireFraction("part " + part.name(), "withFailures", part.failureMultiplier());
      part.tests().forEach(test -> checkAfter(test, partsSoFar));
    }
    for (HandPart part : plan.handParts()) {
      require(!part.name().isBlank(), "each part needs a name");
      require(partsSoFar.add(part.name()), "two parts are named %s", part.name());
      require(part.maxPoints() > 0, "byHand: %s must be worth more than 0 points", part.name());
    }
  }

  /**
   * Checks that the part a test depends on ({@code after}) comes earlier. That part may also be
   * absent from the plan, in which case {@code after} has no effect.
   */
  private void checkAfter(PlannedTest test, Set<String> partsSoFar) {
    String after = test.after();
    boolean isValid =
        plan.parts().stream()
            .filter(part -> part.name().equals(after))
            .allMatch(part -> partsSoFar.contains(part.name()) && !part.tests().contains(test));
    require(isValid, "%s: 'after' is %s, but it must name an earlier part", test.name(), after);
  }

  private void checkTest(PlannedTest test, TestList testList) {
    String name = test.name();
    testList.problemWithName(name).ifPresent(problems::add);
    require(
        test.points() >= 0, "%s has %s points; points must not be negative", name, test.points());
    require(
        test.seeds() >= 1 && test.seeds() <= MAX_SEEDS,
        "%s has %d seeds; the number must be between 1 and %d",
        name,
        test.seeds(),
        MAX_SEEDS);
    requireFraction(name, "floor", test.floor()); // the pass rate of unimplemented code
  }
}
