package labkit.grader.student;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import labkit.files.FileTree;
import labkit.grader.grades.ShortHash;
import labkit.usercode.SolutionSource;

/**
 * Hashes the part of a compiled solution that a test depends on, so that its results can outlive
 * edits elsewhere. A test depends on every class that it mentions, directly or indirectly, whether
 * or not a run uses it. Not thread-safe.
 */
final class CodeFingerprints {

  /**
   * The classes through which a run can reach the solution.
   *
   * @param workerClass the test class that the worker loads. Each run repeats the static
   *     initializers of everything that it mentions.
   * @param testClass the class that runs the test; the worker's class may merely include it
   * @param groupsByLine whether the run depends on which instructions share a line. An exploration
   *     does, because it samples its stall points by line.
   */
  record Entry(String workerClass, String testClass, boolean groupsByLine) {}

  /**
   * Two hashes of the same code.
   *
   * @param behavior while it is unchanged, so are the run and its verdict
   * @param text while it is unchanged too, so are the line numbers and source lines in the run's
   *     messages
   */
  record Fingerprint(String behavior, String text) {}

  private final SortedMap<String, CompiledClass> solution;

  /** The solution's classes and the tests', which come first on a worker's class path. */
  private final Map<String, CompiledClass> all = new HashMap<>();

  private final Map<String, String> sourceHashes = new HashMap<>();
  private final Map<String, List<String>> mentionsByClass = new HashMap<>();
  private final Map<Entry, Fingerprint> known = new HashMap<>();

  /** The tests' own contents are not hashed, because the kit's hash covers them. */
  CodeFingerprints(Path testClasses, Path solutionFolder) throws IOException {
    solution = read(solutionFolder);
    for (Map.Entry<String, CompiledClass> each : solution.entrySet()) {
      String source =
          each.getValue()
              .sourceFile()
              .flatMap(file ->
                  SolutionSource.copyIn(solutionFolder, each.getKey().replace('/', '.'), file))
              .orElse("");
      sourceHashes.put(each.getKey(), ShortHash.of(source));
    }
    all.putAll(solution);
    all.putAll(read(testClasses));
  }

  private static SortedMap<String, CompiledClass> read(Path folder) throws IOException {
    SortedMap<String, CompiledClass> classes = new TreeMap<>();
    for (Path file : FileTree.files(folder)) {
      if (file.toString().endsWith(".class")) {
        CompiledClass type = new CompiledClass(Files.readAllBytes(file));
        classes.put(type.name(), type);
      }
    }
    return classes;
  }

  Fingerprint of(Entry entry) {
    return known.computeIfAbsent(entry, this::compute);
  }

  private Fingerprint compute(Entry entry) {
    Set<String> initialized = reachableFrom(List.of(entry.workerClass, entry.testClass));
    Set<String> entryPoints = new HashSet<>(Set.of(entry.testClass));
    initialized.stream()
        .filter(name -> !type(name).initializesAlone(all.keySet()))
        .forEach(entryPoints::add);
    Set<String> executed = reachableFrom(entryPoints);
    boolean isInDoubt =
        !all.containsKey(entry.testClass.replace('.', '/'))
            || initialized.stream().anyMatch(name -> type(name).introspects());

    ShortHash behavior = new ShortHash().add(entry.toString());
    ShortHash text = new ShortHash();
    Map<String, Integer> idByLine = new HashMap<>();
    solution.forEach((name, type) -> {
      if (isInDoubt || initialized.contains(name)) {
        text.add(type.bytes()).add(Objects.requireNonNull(sourceHashes.get(name)));
      }
      if (isInDoubt) {
        behavior.add(type.bytes());
      } else if (executed.contains(name)) {
        behavior.add("runs " + type.codeHash());
        if (entry.groupsByLine) {
          type.addLineGroups(behavior, idByLine);
        }
      } else if (initialized.contains(name)) {
        behavior.add("initializes " + type.initializationHash());
      }
    });
    return new Fingerprint(behavior.toString(), text.toString());
  }

  /** Those of the classes that exist, and all that they mention, by their internal names. */
  private Set<String> reachableFrom(Collection<String> classes) {
    Set<String> found = new HashSet<>();
    Deque<String> pending = new ArrayDeque<>();
    classes.forEach(name -> pending.add(name.replace('.', '/')));
    while (!pending.isEmpty()) {
      String name = pending.remove();
      if (all.containsKey(name) && found.add(name)) {
        pending.addAll(mentionsByClass.computeIfAbsent(name, this::findMentions));
      }
    }
    return found;
  }

  private List<String> findMentions(String name) {
    return type(name).mentionedNames().stream().filter(all::containsKey).toList();
  }

  private CompiledClass type(String name) {
    return Objects.requireNonNull(all.get(name));
  }
}
