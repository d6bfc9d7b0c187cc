package labkit.handout;

import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import labkit.Adaptations;
import labkit.Lab;
import labkit.ProjectLayout;
import labkit.grader.grades.ShortHash;
import labkit.grader.grades.TestList;

/**
 * Hides the names of secret tests and files in a record that students can read. Only a kit that has
 * such a test can tell which one its hash stands for.
 */
final class SecretNames {

  private static final String PREFIX = "withheld:";

  private SecretNames() {}

  static String mask(String name) {
    return PREFIX + ShortHash.of(name);
  }

  static boolean isMask(String text) {
    return text.startsWith(PREFIX);
  }

  /** Masks the course's secret names, and returns any other text as it is. */
  static UnaryOperator<String> masking(Course course, ProjectLayout project) throws IOException {
    boolean hasPlan = course.assignments().stream().anyMatch(it -> it.plan() != null);
    Set<String> privateTests =
        hasPlan ? TestList.read(project).withheldBy(Adaptations.NONE) : Set.of();
    return text ->
        privateTests.contains(text) || course.withheld().contains(TestList.methodName(text))
            ? mask(text)
            : text;
  }

  /** The reverse. A mask stays if the kit has no test or file of that name. */
  static UnaryOperator<String> unmasking(String record, ProjectLayout project) throws IOException {
    Map<String, String> names = new HashMap<>();
    if (record.contains(PREFIX)) {
      SourceFiles.javaIn(project.testSources())
          .forEach(file -> names.put(mask(file.toString()), file.toString()));
      TestList tests = TestList.read(project);
      for (Lab lab : Lab.all(project)) {
        tests.found(lab.name()).stream()
            .map(test -> test.method().name())
            .forEach(name -> names.put(mask(name), name));
      }
      tests.parts().stream()
          .flatMap(part -> tests.tests(part).stream())
          .forEach(name -> names.put(mask(name), name));
    }
    return text -> names.getOrDefault(text, text);
  }
}
