package labkit.runner;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import labkit.Lab;
import labkit.files.SourceText;
import labkit.solution.OwnTests;

/**
 * Guesses the names of a lab's tests from the text of their sources, because a student's other labs
 * may not compile yet. This is good enough for a hint; what runs is up to {@code TestFinder}.
 */
public final class TestNames {

  private static final Pattern TEST = Pattern.compile("@[\\w.]*Test\\b[^{;]*?\\bvoid (\\w+)");
  private static final Pattern RELATED_CLASS =
      Pattern.compile("\\w+(?=\\.class)|(?<=extends )\\w+");

  private TestNames() {}

  /** Follows the included classes and superclasses that are in each test class's package. */
  public static Stream<String> guess(Lab lab) {
    List<Path> files = new ArrayList<>(List.of(lab.project().testSource(lab.testClass())));
    files.addAll(OwnTests.sources(lab));
    List<String> names = new ArrayList<>();
    for (int i = 0; i < files.size(); i++) {
      Path file = files.get(i);
      String text = SourceText.of(file).text();
      TEST.matcher(text).results().forEach(test -> names.add(test.group(1)));
      RELATED_CLASS
          .matcher(text)
          .results()
          .map(name -> file.resolveSibling(name.group() + ".java"))
          .filter(other -> Files.exists(other) && !files.contains(other))
          .forEach(files::add);
    }
    return names.stream();
  }
}
