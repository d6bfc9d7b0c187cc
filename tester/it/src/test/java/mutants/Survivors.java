package mutants;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.commons.lang3.EnumUtils;

/**
 * The checked-in explanations of why the graded tests pass some mechanical mutants.
 * docs/contributors/mutants.md describes the format and the categories.
 *
 * @param categories by {@link MechanicalMutant#name}
 */
record Survivors(Map<String, Category> categories) {

  static final Path FILE = Path.of("tester/it/src/test/resources/mechanical-survivors.txt");

  enum Category {
    EQUIVALENT,
    ALLOWED,
    UNCHECKED,
    HOLE;

    String label() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  Survivors {
    categories = Map.copyOf(categories);
  }

  static Survivors read() throws IOException {
    return parse(Files.readAllLines(FILE));
  }

  /** Throws an IllegalArgumentException if a line is invalid. */
  static Survivors parse(List<String> lines) {
    Map<String, Category> categories = new HashMap<>();
    String method = "";
    Category category = null;
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).stripTrailing();
      String location = FILE + ":" + (i + 1) + ": ";
      if (line.matches("\\[.+]")) {
        method = line.substring(1, line.length() - 1);
        category = null;
      } else if (line.matches("(equivalent|allowed|unchecked|hole): .+") && !method.isEmpty()) {
        category =
            EnumUtils.getEnumIgnoreCase(Category.class, line.substring(0, line.indexOf(':')));
      } else if (line.startsWith(" ") && category != null) {
        if (categories.put(method + ": " + line.strip(), category) != null) {
          throw new IllegalArgumentException(location + "this mutant is already listed");
        }
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        throw new IllegalArgumentException(
            location + "expected a [method], then a category and a reason, then indented changes");
      }
    }
    return new Survivors(categories);
  }

  Optional<Category> categoryOf(MechanicalMutant mutant) {
    return Optional.ofNullable(categories.get(mutant.name()));
  }

  /** The entries that name none of these mutants, usually because the code has been edited. */
  List<String> staleEntries(List<MechanicalMutant> all) {
    Set<String> names = all.stream().map(MechanicalMutant::name).collect(Collectors.toSet());
    return categories.keySet().stream().filter(name -> !names.contains(name)).sorted().toList();
  }
}
