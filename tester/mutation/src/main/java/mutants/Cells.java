package mutants;

import static labkit.cluster.requirements.Circumstance.BURST;
import static labkit.cluster.requirements.Circumstance.FAR_BEHIND;
import static labkit.cluster.requirements.Circumstance.RESTART;
import static labkit.cluster.requirements.Circumstance.SNAPSHOT;
import static labkit.cluster.requirements.Circumstance.STREAM;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import labkit.Requirement;
import labkit.cluster.requirements.Cell;
import labkit.cluster.requirements.Circumstance;
import org.apache.commons.lang3.ObjectUtils;
import org.apache.commons.lang3.StringUtils;
import org.apache.commons.lang3.Validate;

/** The cells that the graded tests should reach, as the catalog's circumstances.txt lists them. */
final class Cells {
  static final Path FILE = Path.of("tester/mutation/catalog/circumstances.txt");

  /** Why no run reaches a cell. */
  enum Excuse {
    IMPOSSIBLE,
    /** It could occur, so a bug could hide there. */
    OPEN
  }

  /** Applies to each cell that has all of these names. */
  private record Rule(Excuse excuse, List<String> names) {
    boolean matches(Cell cell) {
      return List.of(cell.toString().split(" ")).containsAll(names);
    }
  }

  private final Map<Requirement, String> firstParts = new EnumMap<>(Requirement.class);
  private final Map<Requirement, String> checks = new EnumMap<>(Requirement.class);
  private final List<Rule> rules = new ArrayList<>();

  private Cells() {}

  static Cells read() throws IOException {
    return parse(Files.readAllLines(FILE));
  }

  /** Throws an IllegalArgumentException for a line that means nothing. */
  static Cells parse(List<String> lines) {
    Cells cells = new Cells();
    String heading = "";
    boolean isFirst = false;
    for (String line : lines) {
      List<String> words = List.of(StringUtils.split(line, " :"));
      if (words.isEmpty() || line.startsWith("#")) {
        continue;
      }
      if (!line.startsWith(" ")) {
        heading = words.getFirst();
      } else if (heading.matches("\\d[A-Z]")) {
        Requirement requirement = cells.addCheck(words);
        if (isFirst) {
          cells.firstParts.put(requirement, heading);
        }
      } else if (heading.equals("unmeasured")) {
        cells.addCheck(words);
      } else {
        Rule rule = new Rule(Excuse.valueOf(StringUtils.toRootUpperCase(heading)), words);
        Validate.isTrue(cells.all().stream().anyMatch(rule::matches), "'%s' is no cell", line);
        cells.rules.add(rule);
      }
      isFirst = !line.startsWith(" ");
    }
    return cells;
  }

  private Requirement addCheck(List<String> words) {
    Validate.isTrue(words.size() == 2, "%s is not a requirement and its check", words);
    Requirement requirement = Requirement.valueOf(words.getFirst());
    Validate.isTrue(
        checks.put(requirement, words.getLast()) == null, "%s is listed twice", requirement);
    return requirement;
  }

  /** The class or the test that checks each requirement. */
  Map<Requirement, String> checks() {
    return Map.copyOf(checks);
  }

  List<Cell> all() {
    return firstParts.keySet().stream()
        .flatMap(it -> Cell.allOf(it, EnumSet.allOf(Circumstance.class)).stream())
        .toList();
  }

  List<String> parts() {
    return firstParts.values().stream().distinct().sorted().toList();
  }

  /** The earliest part in which a solution can face the cell. Its tests have to reach it. */
  String partOf(Cell cell) {
    String part = firstParts.getOrDefault(cell.requirement(), "");
    if (cell.requirement().lab() != 3) {
      return part.startsWith("4") && cell.has(SNAPSHOT) ? "4C" : part;
    }
    if (Stream.of(STREAM, BURST, FAR_BEHIND).anyMatch(cell::has)) {
      part = ObjectUtils.max(part, "3B");
    }
    // Part 3A restarts servers too, but a server with a log must remember it.
    if (cell.has(RESTART) && part.equals("3B")) {
      part = "3C";
    }
    return cell.has(SNAPSHOT) ? "3D" : part;
  }

  Optional<Excuse> excuseFor(Cell cell) {
    return rules.stream().filter(rule -> rule.matches(cell)).map(Rule::excuse).findFirst();
  }
}
