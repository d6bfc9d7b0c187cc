package labkit.grader.marks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.stream.Collectors;
import labkit.Lab;
import org.jspecify.annotations.Nullable;

/**
 * All tests of the labs that {@code build/labs} lists. They are read from sources, because test
 * classes cannot be loaded without a solution.
 */
public final class TestList {

  private static final Path SOURCES = Path.of("src", "test", "java");

  private static @Nullable TestList ofKit;

  private final Path sources;
  private final List<Lab> labs;
  private final List<LabTest> all = new ArrayList<>();
  private final SequencedMap<String, LabTest> byName = new LinkedHashMap<>();

  private TestList(Path sources, List<Lab> labs) {
    this.sources = sources;
    this.labs = labs;
  }

  /** A test, its file, and the first lab that has it. */
  private record LabTest(String name, Path file, Lab lab) {

    Part part() {
      String part =
          CoursePart.of(lab, name).map(CoursePart::name).or(this::partInName).orElse(lab.name());
      return new Part(lab.part(), part);
    }

    /** As in the course, the name of a test of Lab 5 can end with 5A. */
    private Optional<String> partInName() {
      String end = name.substring(Math.max(0, name.length() - lab.part().length() - 1));
      return Optional.of(end)
          .filter(part -> part.startsWith(lab.part()) && part.matches("\\d+[A-Z]"));
    }
  }

  /**
   * What a plan can have as a part.
   *
   * @param lab the second column of {@code build/labs}, such as 3
   * @param name such as 3A; that of the lab if its tests name no parts
   */
  public record Part(String lab, String name) {

    /** Whether a user who types this means the part, alone or with its lab. */
    boolean isNamed(String typed) {
      return name.equalsIgnoreCase(typed) || lab.equalsIgnoreCase(typed);
    }
  }

  /** Reads the tests of this kit, which stay the same while this program runs. */
  public static synchronized TestList read() throws IOException {
    TestList known = ofKit;
    if (known == null) {
      known = read(SOURCES, Lab.all());
      ofKit = known;
    }
    return known;
  }

  /** Reads the tests of some labs below a source root. */
  static TestList read(Path sources, List<Lab> labs) throws IOException {
    TestList list = new TestList(sources, labs);
    Map<Path, TestSource> known = new HashMap<>();
    for (Lab lab : labs) {
      Path first = sources.resolve(lab.testClass().replace('.', '/') + ".java");
      list.add(lab, first, known, new HashSet<>());
    }
    return list;
  }

  /** Adds the tests of a class, then those of the classes that always run after it. */
  private void add(Lab lab, Path file, Map<Path, TestSource> known, Set<Path> seen)
      throws IOException {
    if (!seen.add(file) || !Files.exists(file)) {
      return;
    }
    TestSource source = known.get(file);
    if (source == null) { // else an earlier lab has its tests, too
      source = TestSource.read(sources, file);
      known.put(file, source);
      for (String name : source.tests()) {
        LabTest test = new LabTest(name, file, lab);
        all.add(test);
        byName.putIfAbsent(name, test);
      }
    }
    for (Path included : source.included()) {
      add(lab, included, known, seen);
    }
  }

  // ---- Single tests

  public boolean has(String test) {
    return byName.containsKey(test);
  }

  /** The lab of a test, which must exist. */
  public Lab lab(String test) {
    return test(test).lab();
  }

  /** The packages that the labs need. */
  Set<String> packages() {
    return Lab.packagesOf(labs);
  }

  /** The packages that a handout of these labs, and others of the same parts, gives compiled. */
  public Set<String> packagesGivenWith(Collection<Lab> chosen) {
    Set<String> parts = chosen.stream().map(Lab::part).collect(Collectors.toSet());
    return Lab.packagesOfOthers(labs.stream().filter(lab -> parts.contains(lab.part())).toList());
  }

  /** The part of a test, which must exist. */
  public Part part(String test) {
    return test(test).part();
  }

  private LabTest test(String name) {
    LabTest test = byName.get(name);
    if (test == null) {
      throw new IllegalArgumentException("unknown test " + name);
    }
    return test;
  }

  /**
   * A number by which tests are sorted in the order of their labs, each with its scripts first:
   * they take the least time, and show many mistakes.
   */
  public int order(String test) {
    return 2 * labs.indexOf(lab(test)) + (isScript(test) ? 0 : 1);
  }

  /** Whether a test runs a script of the kit. */
  public static boolean isScript(String test) {
    return Lab.isScriptTest(test);
  }

  /**
   * Whether a test is a script, contract or torture test. These set up a particular situation, and
   * a run does not apply if a solution never reaches it.
   */
  public static boolean isScenario(String test) {
    return isScript(test) || test.startsWith("TestContract") || test.startsWith("TestTorture");
  }

  /** Whether a solution that lacks the test's own part passes the test with every seed. */
  public static boolean passesWithoutItsPart(String test) {
    return KnownTest.floor(test) == 1;
  }

  /** Whether bugs in an earlier part are known to fail this test. */
  public static boolean isAfter(String test, String part) {
    return KnownTest.after(test).filter(part::equals).isPresent();
  }

  /**
   * The command that repeats a run. There may be more variables of make, each with a space behind
   * it.
   */
  public String replay(String variables, String test, long seed) {
    return "make %sSIM=1 SEED=%d RUN=\"-run '^%s$'\" %s"
        .formatted(variables, seed, test, lab(test).name());
  }

  /** Why a plan cannot have this test; empty if it can. */
  public Optional<String> problem(String name) {
    List<Path> files =
        all.stream().filter(test -> test.name().equals(name)).map(LabTest::file).toList();
    return switch (files.size()) {
      case 0 -> Optional.of("unknown test " + name + similar(name));
      case 1 -> Optional.empty();
      default ->
          Optional.of(
              "two tests are named %s, in %s and %s; rename one of them"
                  .formatted(name, files.get(0), files.get(1)));
    };
  }

  private String similar(String test) {
    return byName.sequencedKeySet().stream()
        .filter(known -> known.equalsIgnoreCase(test) || known.equalsIgnoreCase("Test" + test))
        .findFirst()
        .map("; did you mean %s?"::formatted)
        .orElse("");
  }

  // ---- Parts

  /** The parts of all labs: those of the course, then the others. */
  public List<Part> parts() {
    return all.stream()
        .map(LabTest::part)
        .distinct()
        .sorted(Comparator.comparingInt(part -> CoursePart.order(part.name())))
        .toList();
  }

  /** The tests of a part, in the order of {@code build/labs} and of their classes. */
  public List<String> tests(Part part) {
    return all.stream().filter(test -> test.part().equals(part)).map(LabTest::name).toList();
  }
}
